package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.seal.ClusterKey;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.image.MetadataImages;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The process whose metadata are backed up.
 *
 * @param release the release of the process's program
 * @param directories its own, in which no backup may be kept
 * @param belongings the files that a start needs besides the metadata groups and the cluster key
 */
public record BackupSource(
        MetaServer meta, MetaServerIdentity identity, String release, List<String> directories, Belongings belongings) {
    /** Where the files of the groups are in a backup. */
    public static final String GROUPS = "groups/";

    /** The identity file, which only the backup of a single-node deployment has. */
    public static final String STORE = "store";

    /** Where the cluster's key is in a backup. */
    public static final String CLUSTER_KEY = "keys/" + ClusterKey.FILE;

    /**
     * Adds the files that belong to no group, and finishes the backup.
     *
     * @param secrets those that open the backup
     */
    public BackupSummary finish(BackupWriter writer, MetadataImages images, Bound<?> secrets) throws IOException {
        SortedMap<String, byte[]> files = new TreeMap<>(belongings.read());
        // The cluster key is read last. It then opens everything in the images, and the call fails if a renewal has
        // changed the key meanwhile.
        files.put(CLUSTER_KEY, secrets.requireClusterKey().bytes());
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            writer.add(file.getKey(), file.getValue().length, new ByteArrayInputStream(file.getValue()));
        }
        return writer.finish(new ClusterPoint(release, images.version(), images.applied()));
    }

    /** Small files, such as keys, by their paths in a backup. */
    @FunctionalInterface
    public interface Belongings {
        SortedMap<String, byte[]> read() throws IOException;
    }
}
