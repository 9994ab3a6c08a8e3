package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.seal.ClusterKey;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Finds the work that a recovered state leaves to the operator. */
final class RemainingSteps {
    private static final int MAX_PLACE = 1024;

    private RemainingSteps() {}

    /**
     * Lists the steps. Backup locations, tiers and paired clusters cannot tell a recovered cluster from a former one that still runs, so an
     * operator must take each of them over.
     *
     * @param hasSkipped whether the disks have a later backup under another key
     */
    static List<String> of(RestoredMetadata states, RestoreSource backup, ClusterKey clusterKey, boolean hasSkipped)
            throws BackupException {
        List<String> steps = new ArrayList<>();
        if (!backup.clusterKey().newest().equals(clusterKey.newest()) || hasSkipped) {
            steps.add(
                    "If the secrets were renewed after this state, the earlier root key and access keys work again: renew the secrets again.");
        }
        if (wasRenewing(states)) {
            steps.add(
                    "A renewal of the secrets had not finished in this state, and does not continue: begin it again.");
        }
        ByteBuffer jobs = SourceSeed.value(states, ValueNames.BACKUP_JOBS);
        if (jobs.hasRemaining()) {
            Optional.of(BoundValue.open(jobs, clusterKey.sealer(new SecureRandom()), BackupAgenda::open))
                    .filter(bound -> !bound.isPaused())
                    .flatMap(bound -> bound.value().schedule())
                    .ifPresent(schedule -> steps.add("The outside backups in "
                            + Redaction.forLog(schedule.order().location(), MAX_PLACE)
                            + " resume after 'coffer admin backup now --take-over'."));
        }
        if (SourceSeed.value(states, ValueNames.TIER_STATES).hasRemaining()) {
            steps.add(
                    "Remote tiers are only read until you take them over: see docs/operate/recover-cluster.md#after-a-restore.");
        }
        if (SourceSeed.value(states, ValueNames.PAIR).hasRemaining()) {
            steps.add("If this cluster is paired, repeat 'coffer admin pair start'.");
        }
        return steps;
    }

    private static boolean wasRenewing(RestoredMetadata states) {
        ByteBuffer stored = SourceSeed.value(states, ValueNames.RENEWAL);
        try {
            return stored.hasRemaining() && Renewal.decode(stored).isRunning();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }
}
