package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.BoundValue;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.SurvivingGroups;
import io.coffer.metaserver.backup.BackupSource;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The stopped metaserver of a host that takes part in a recovery. Its state becomes one more backup, and its directory is made free.
 *
 * <p>Invariant: the metadata are only renamed, never deleted, and the keys that open them are copied beside them first. {@link #putBack}
 * never replaces the metadata of a new metaserver.
 */
final class FormerMetaserver {
    /** The file that marks a backup as the state of one metaserver. It holds that metaserver's name. */
    static final String MARK = "survivor";

    private final NodeConfig config;
    private final FileSystem directory;
    private final Consumer<String> out;

    /** Opens the repository that gets the state. */
    @FunctionalInterface
    interface Destination {
        BackupRepository open(ClusterId cluster, Optional<RecoveryKeys> keys, long millis) throws IOException;
    }

    FormerMetaserver(NodeConfig config, Consumer<String> out) throws IOException {
        this.config = config;
        this.directory = config.files();
        this.out = out;
    }

    /** Writes the state as a backup. A state that cannot be used is only reported, because there are other sources. */
    void export(Destination destination) throws IOException {
        FileSystem metadata = directory.subdirectory(MetaserverProcess.META);
        if (!MetadataRestore.isInUse(metadata)) {
            return;
        }
        try {
            NodeIdentity self =
                    NodeIdentity.load(config.keys()).orElseThrow(() -> new IOException("it has lost its certificate"));
            ClusterKey key =
                    ClusterKey.load(config.keys()).orElseThrow(() -> new IOException("it has lost the cluster's key"));
            try (SurvivingGroups groups =
                    SurvivingGroups.take(metadata, new MetaServerIdentity(self.cluster(), self.node()))) {
                Optional<Bound<RecoveryKeys>> bound = groups.recoveryKeys().isPresent()
                        ? Optional.of(BoundValue.open(
                                groups.recoveryKeys().get(), key.sealer(new SecureRandom()), RecoveryKeys::open))
                        : Optional.empty();
                // The former recovery key must not open the new cluster key of a renewal.
                Optional<RecoveryKeys> keys =
                        bound.filter(found -> !found.isPaused()).map(Bound::value);
                write(groups, key, destination.open(self.cluster(), keys, groups.timeMillis()));
                out.accept("The recovery has the state of " + config.name() + " as one of its sources.");
            }
        } catch (IOException e) {
            out.accept("The recovery cannot use the state of " + config.name() + ": " + e.getMessage());
        }
    }

    private void write(SurvivingGroups groups, ClusterKey key, BackupRepository repository) throws IOException {
        try (BackupWriter writer = repository.write()) {
            ClusterPoint point = groups.addTo(writer, BackupSource.GROUPS, ProgramVersion.text());
            byte[] name = config.name().getBytes(StandardCharsets.UTF_8);
            writer.add(BackupSource.CLUSTER_KEY, key.bytes().length, new ByteArrayInputStream(key.bytes()));
            writer.add(MARK, name.length, new ByteArrayInputStream(name));
            var _ = writer.finish(point);
        }
    }

    /** Reverses {@link #retire} unless the host has a new metaserver. Returns whether the metadata are back. */
    boolean putBack() throws IOException {
        String certificate = RootCredentials.KEYS + "/" + NodeIdentity.FILE;
        Optional<String> former = directory.list("").stream()
                .filter(name -> name.startsWith(MetaserverProcess.FORMER))
                .max(Comparator.naturalOrder());
        if (former.isEmpty()
                || directory.exists(certificate)
                || MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META))
                || !directory.exists(former.get() + "/" + NodeIdentity.FILE)
                || !directory.exists(former.get() + "/" + MetaserverProcess.META)) {
            return false;
        }
        // An installation that has failed may have stored the key of an older backup.
        String key = former.get() + "/" + ClusterKey.FILE;
        if (directory.exists(key)) {
            config.keys().replaceSecret(ClusterKey.FILE, directory.readSmall(key, BackupTarget.MAX_BYTES));
        }
        directory.deleteRecursively(MetaserverProcess.META);
        directory.rename(former.get() + "/" + MetaserverProcess.META, MetaserverProcess.META);
        directory.rename(former.get() + "/" + NodeIdentity.FILE, certificate);
        directory.syncDirectory(RootCredentials.KEYS);
        directory.destroy(key);
        directory.deleteRecursively(former.get());
        directory.syncDirectory("");
        out.accept(
                "The metaserver of this host is put back as it was. If the others return, start this host's node again.");
        return true;
    }

    /** Moves the metadata and the certificate aside, so that the host can have a new metaserver. */
    void retire() throws IOException {
        String certificate = RootCredentials.KEYS + "/" + NodeIdentity.FILE;
        if (MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META))) {
            String former = MetaserverProcess.FORMER + WallClock.SYSTEM.now().getEpochSecond();
            directory.createDirectories(former);
            // The key of the recovery may lack a version that these metadata need.
            for (String name : List.of(ClusterKey.FILE, NodeIdentity.FILE)) {
                if (config.keys().exists(name)) {
                    directory.replace(former + "/" + name, config.keys().readSmall(name, BackupTarget.MAX_BYTES));
                }
            }
            directory.rename(MetaserverProcess.META, former + "/" + MetaserverProcess.META);
            directory.syncDirectory(former);
            directory.syncDirectory("");
            out.accept("The former metadata stay in " + config.directory() + "/" + former
                    + ". Delete them once the recovered cluster is well.");
        }
        directory.destroy(certificate);
    }
}
