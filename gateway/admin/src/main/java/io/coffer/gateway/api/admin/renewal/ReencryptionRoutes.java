package io.coffer.gateway.api.admin.renewal;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.secrecy.ReencryptionStatus;
import io.coffer.gateway.feature.health.secrecy.Secrecy;
import io.coffer.gateway.store.rewrite.Reencryption;
import java.util.List;

/** The routes that give old objects new data keys after a renewal. */
public record ReencryptionRoutes(Reencryption work, Secrecy secrecy, BackupJobs backups, DiskBackups diskBackups) {
    public record ListedReencryption(
            @Meaning("The whole state in one line.") String summary,
            @Meaning("It refers to the last renewal.") ReencryptionStatus.State state,

            @Meaning("The part of totalBytes that the job has passed.")
            long doneBytes,

            @Meaning("An estimate.") long totalBytes,

            @Meaning("The bytes that were found in remote tiers, and keep their data keys there.")
            long tierBytes,

            @Meaning("Why some objects wait; empty if none do.")
            String problem) {}

    public List<Route> routes() {
        return List.of(
                Route.route(
                                "GetReencryption",
                                "GET secrets/reencrypt",
                                Access.READ_ONLY,
                                "Shows how far old objects have got new data keys since the last renewal.")
                        .answers(ListedReencryption.class, _ -> status()),
                Route.route(
                                "StartReencryption",
                                "POST secrets/reencrypt",
                                Access.FULL,
                                "Starts to encrypt the objects from before the last renewal under new data keys. 409 NotRenewed unless a renewal is finished, 409 BackupsStopped if it has stopped the only backups.")
                        .answers(ListedReencryption.class, this::start));
    }

    private ListedReencryption start(AdminRequest request)
            throws AdminException, BackupException, RefusedException, RequestException {
        // Earlier backups lose these objects, so a thief must not start it.
        request.check().protectUnlessRootOnHost(Act.RENEW_SECRETS, "the data keys of old objects");
        if (backups.agenda().stopped() && diskBackups.keys().isEmpty()) {
            throw new AdminException(
                    409,
                    "BackupsStopped",
                    "the renewal has stopped the backups, and the earlier ones would soon restore no old object: run 'coffer admin backup schedule' first");
        }
        if (!work.request()) {
            throw new AdminException(
                    409, "NotRenewed", "new data keys need new master keys: finish 'coffer admin secrets renew' first");
        }
        return status();
    }

    private ListedReencryption status() throws RequestException {
        ReencryptionStatus status = secrecy.reencryption();
        ReencryptionProgress progress = status.progress();
        return new ListedReencryption(
                status.summary(),
                status.state(),
                progress.doneBytes(),
                progress.totalBytes(),
                progress.tierBytes(),
                progress.problem());
    }
}
