package io.coffer.gateway.api.admin.monitoring;

import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.health.DiskBackupHealth;
import io.coffer.gateway.feature.health.Findings;
import io.coffer.gateway.feature.health.Wording;
import java.util.List;
import java.util.stream.Stream;

/** The backup on the data disks, in the admin API. */
public record DiskBackupReport(
        @Meaning("UNAVAILABLE on a single node. STARTING until the first backup with the present key is complete.")
        DiskBackupHealth.State state,

        @Meaning("REPLACING while a new key waits to be confirmed.")
        DiskBackupHealth.Key recoveryKey,

        @Meaning("The disks that are to have a copy.") List<String> disks,

        @Meaning(
                "It has every change from before this time, which stays old while nothing changes. Empty before the first backup.")
        String completeUntil,

        @Meaning("The start of the backup that is being written or is failing; empty if there is none.")
        String behindSince,

        @Meaning("When all copies were last read back; empty if they never were.")
        String lastVerified,

        String problem) {
    public static DiskBackupReport of(Findings found) {
        DiskBackupHealth backup = found.diskBackup();
        DiskBackupState progress = backup.progress();
        ClusterMap map = found.map();
        return new DiskBackupReport(
                backup.state(),
                backup.key(),
                progress.disks().stream()
                        .flatMap(id -> Stream.ofNullable(map.disks().get(id)))
                        .map(disk -> Wording.of(map, disk))
                        .sorted()
                        .toList(),
                Times.textOrNever(progress.takenMillis()),
                Times.textOrNever(progress.behindSinceMillis()),
                Times.textOrNever(progress.verifiedMillis()),
                backup.problem());
    }
}
