package io.coffer.common.backup;

import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.util.Optional;

/**
 * Secrets that open backups, with the version of the cluster key that has sealed them. An intruder who had that version knows them, so no later
 * version may be written under them.
 *
 * @param live follows the cluster key of this process
 */
public record Bound<T>(T value, ClusterKey version, Sealer live) {
    /** The reason why no backup is written between a renewal's new cluster key and its new credentials. */
    public static final String PAUSED = "the backups wait for the renewal of the secrets";

    /** The cluster key for a backup under these secrets; empty once it has a later version. */
    public Optional<ClusterKey> clusterKey() {
        return Optional.of(live.key()).filter(key -> key.newest().equals(version));
    }

    public ClusterKey requireClusterKey() throws BackupException {
        return clusterKey().orElseThrow(() -> new BackupException(PAUSED));
    }

    public boolean isPaused() {
        return clusterKey().isEmpty();
    }

    public <U> Bound<U> with(U other) {
        return new Bound<>(other, version, live);
    }
}
