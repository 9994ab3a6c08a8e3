package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.job.BackupJobs;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.chunk.remote.RemoteChunkStores;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;

/** The part of the backups in a renewal of the secrets. Its methods block, and can be repeated. Thread-safe. */
public record BackupRenewal(BackupJobs outside, DiskBackups onDisks) {
    /**
     * Stops the outside backups, and resumes the backup on the data disks under a new key. Call it once the new cluster key seals, and stolen
     * credentials work no longer.
     *
     * @param recoveryKey the text that the operator has saved; empty if there was no backup on the data disks
     */
    public void replaceSecrets(String recoveryKey) throws BackupException {
        outside.stopForRenewal();
        onDisks.renewKey(
                Optional.of(recoveryKey).filter(text -> !text.isEmpty()).map(RecoveryKey::parse));
    }

    /**
     * Returns the reason why the former recovery key may still be needed or open something; empty once the new backup is verified, and no working disk
     * has an earlier one.
     *
     * @param stores those of a metaserver
     */
    public Optional<String> awaited(ClusterMap map, RemoteChunkStores stores) throws BackupException {
        Optional<Bound<RecoveryKeys>> keys = onDisks.boundKeys();
        if (keys.isEmpty() || map.disks().isEmpty()) {
            return Optional.empty();
        }
        if (keys.get().isPaused()) {
            return Optional.of("the new recovery key is not in effect yet");
        }
        long generation = keys.get().value().generation();
        DiskBackupState state = onDisks.state();
        if (state.generation() != generation || state.verifiedMillis() == 0) {
            return Optional.of("the backup on the data disks is not %s yet%s"
                    .formatted(
                            state.generation() == generation ? "verified" : "complete",
                            state.problem().isEmpty() ? "" : ": " + state.problem()));
        }
        for (Disk disk : map.disks().values()) {
            if (disk.state() == Disk.State.HEALTHY && state.mayBeOn(disk.id()) && CopyPlacement.answers(map, disk)) {
                RemoteBackupDisk files = stores.backups(
                        Objects.requireNonNull(map.nodes().get(disk.node())), disk.id(), disk.path(), generation);
                try {
                    if (files.generations().stream().anyMatch(other -> other < generation)) {
                        return Optional.of(files + " still has the backup under the former recovery key");
                    }
                } catch (IOException e) {
                    return Optional.of(files + " cannot be searched for the former backup: " + e.getMessage());
                }
            }
        }
        return Optional.empty();
    }
}
