package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.node.ClusterRestore;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.backup.CopyPlacement;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;

/** Makes the seed of a cluster whose disks have none, out of another source. */
public final class SourceSeed {
    private static final String SCRATCH = "seed";

    private SourceSeed() {}

    /** @param work a directory with room for the metadata, in which nothing is left */
    public static Seed of(Sources sources, FileSystem work) throws IOException {
        Source source = sources.newestFirst(false).stream()
                .findFirst()
                .orElseThrow(
                        () -> new BackupException(
                                "this host has no source of metadata: give the recovery key with --key-file, name an outside backup with --from, or run this command on a host whose metaserver has survived"));
        RestoreSource backup = source.open(_ -> {});
        if (backup.isOfSingleNode()) {
            throw new BackupException("the backup is of a single node: use 'coffer restore'");
        }
        try (MetadataRestore restore = MetadataRestore.begin(work.subdirectory(SCRATCH));
                RestoredMetadata states = backup.unpack(restore)) {
            ByteBuffer hosts = value(states, ValueNames.HOST_CONFIGURATIONS);
            return new Seed(
                    ByteBuffer.wrap(ClusterRestore.Secrets.of(backup, states, new SecureRandom())
                            .authority()
                            .encode()),
                    ByteBuffer.wrap(backup.clusterKey().bytes()),
                    states.ask(new ClusterQuery.GetClusterId()).version(),
                    states.map(),
                    CopyPlacement.copies(states.map()),
                    HostConfigurations.decode(hosts),
                    value(states, ValueNames.SHARED_ADDRESSES));
        } catch (RefusedException e) {
            throw new BackupException("the metadata in " + source.label() + " cannot be used: " + e.getMessage());
        } finally {
            work.deleteRecursively(SCRATCH);
        }
    }

    /** The bytes of a named value; none if it was never written. */
    static ByteBuffer value(RestoredMetadata states, String name) {
        try {
            return states.ask(new ClusterQuery.GetDocument(name)).value();
        } catch (RefusedException e) {
            return ByteBuffer.allocate(0);
        }
    }
}
