package io.coffer.common.backup;

import io.coffer.common.id.ClusterId;
import io.coffer.common.seal.ClusterKey;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.UUID;

/**
 * The cluster whose backups a repository keeps.
 *
 * @param history a random id that each restore replaces. It tells a restored cluster from the former one, which has the same cluster id
 * @param era changes with each renewal of the secrets; empty before the first
 */
public record BackupOwner(ClusterId cluster, UUID history, String era) {
    public BackupOwner(ClusterId cluster, UUID history) {
        this(cluster, history, "");
    }

    /** The owner of backups that contain this key. A holder of only its earlier versions cannot compute the era. */
    public static BackupOwner of(ClusterId cluster, UUID history, ClusterKey key) {
        return new BackupOwner(
                cluster,
                history,
                key.versions().size() == 1
                        ? ""
                        : HexFormat.of()
                                .formatHex(
                                        key.newest().sealer(new SecureRandom()).derive("backup era")));
    }
}
