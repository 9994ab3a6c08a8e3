package io.coffer.gateway.api.admin.backup;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The routes for the key of the backup on the data disks. None deletes that backup, switches it off, or shows a key twice. */
public record RecoveryKeyRoutes(AdminDependencies dependencies, DiskBackups backups, BooleanSupplier isCluster) {
    public record CreatedRecoveryKey(
            @Meaning("It is never shown again.") String key,

            @Meaning("Whether an earlier key stays valid until this one is confirmed.")
            boolean replacement) {
        @Override
        public String toString() {
            return "CreatedRecoveryKey[hidden]";
        }
    }

    public record ConfirmedRecoveryKey(
            @Meaning("Whether the key has now replaced an earlier one.")
            boolean replaced) {}

    public List<Route> routes() {
        return List.of(
                route(
                                "CreateRecoveryKey",
                                "POST recovery-key",
                                FULL,
                                "Shows a new recovery key once, and switches the backup on the data disks on. 409 OneProcess on a single node.")
                        .answers(CreatedRecoveryKey.class, this::create),
                route(
                                "ConfirmRecoveryKey",
                                "POST recovery-key/confirm",
                                FULL,
                                "Notes that a recovery key is stored elsewhere. A replacement then takes effect. While one waits, the earlier key gets 409 EarlierKey.")
                        .body(Field.text("key", "The key, as it was stored.").needed())
                        .answers(ConfirmedRecoveryKey.class, this::confirm));
    }

    /** The key opens a backup that contains the cluster key, so the first one is protected too. */
    private CreatedRecoveryKey create(AdminRequest request) throws AdminException, BackupException, RequestException {
        requireSupport();
        boolean replaces = backups.keys().filter(RecoveryKeys::shown).isPresent();
        if (replaces) {
            request.protect(Act.CHANGE_BACKUPS, "a replacement of the recovery key");
        } else {
            request.check().protectUnlessOnHost(Act.CHANGE_BACKUPS, "the first recovery key");
        }
        RecoveryKey key = backups.offerKey();
        return new CreatedRecoveryKey(
                key.text(), backups.keys().filter(now -> now.key().equals(key)).isEmpty());
    }

    /** It needs no approval, because only the caller of an approved creation knows the new key. */
    private ConfirmedRecoveryKey confirm(AdminRequest request)
            throws AdminException, BackupException, RequestException {
        RecoveryKey stored = AdminException.validated(() -> RecoveryKey.parse(request.required("key")));
        requireSupport();
        Optional<RecoveryKeys> before = backups.keys();
        if (before.isEmpty() || !backups.confirmKey(stored)) {
            if (before.filter(known -> known.key().equals(stored)).isPresent()) {
                throw new AdminException(
                        409,
                        "EarlierKey",
                        "this is the earlier recovery key, and nothing has changed: confirm its replacement, or make another one if that is lost");
            }
            throw AdminException.invalid(
                    "this is neither the cluster's recovery key nor its newest replacement: 'coffer admin recovery-key create' makes a new one");
        }
        boolean replaced = !before.get().key().equals(stored);
        request.note("replaced", Boolean.toString(replaced));
        return new ConfirmedRecoveryKey(replaced);
    }

    private void requireSupport() throws AdminException, BackupException {
        if (!isCluster.getAsBoolean()) {
            throw new AdminException(
                    409,
                    "OneProcess",
                    "a single node keeps its metadata on its data disks, and needs no recovery key: 'coffer admin backup schedule' keeps backups in another location");
        }
        BackupOperations.refuseAmidRenewal(backups.awaitsRenewal());
    }
}
