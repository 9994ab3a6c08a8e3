package io.coffer.deploy.node;

import io.coffer.common.backup.disk.Seed;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.deploy.role.DirectoryProbe;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Destroys the keys and metadata of a process whose host has left its cluster in an orderly way. Used by one thread, after the roles have stopped.
 *
 * <p>A refusal is no reason to destroy anything, because a node that a restore has left out may have the last key or the newest metadata. The
 * only reason is a command that the cluster has committed for this very node. It is noted in the file {@link #MARK}, and the node's identity goes
 * last, so the next start finishes an interrupted destruction. See docs/internals/formats/raft-storage.md.
 */
public final class RemovedHost {
    public static final String MARK = "removed-in-order";

    private static final Logger LOG = LoggerFactory.getLogger(RemovedHost.class);
    private static final String HEAD = "coffer-removed-in-order: 1\n";
    private static final int MAX_MARK_BYTES = 1024;

    /** The directories with keys or metadata, besides those of former metaservers. The operator's own files in a node's directory stay. */
    private static final List<String> SECRET = List.of(JoinedNode.KEYS, MetaserverProcess.META, "recovery");

    /** The wait for a directory's lock. A role that learned of its removal during its start may still be closing. */
    private static final Duration LOCK_PATIENCE = Duration.ofSeconds(30);

    private static final Duration PAUSE = Duration.ofMillis(100);

    private record Leaver(NodeConfig config, FileSystem directory, NodeIdentity identity) {}

    private RemovedHost() {}

    /** Whether a node's directory belongs to a node that has destroyed its keys, or has begun to. No role may start on it. */
    static boolean hasLeft(FileSystem directory) throws IOException {
        if (!directory.exists(MARK)) {
            return false;
        }
        Optional<NodeIdentity> identity = NodeIdentity.load(directory.subdirectory(JoinedNode.KEYS));
        return identity.isEmpty() || isMarked(directory, identity.get().node());
    }

    /** Whether the directory has the marker that the cluster has removed this node in an orderly way. */
    public static boolean isMarked(FileSystem directory, NodeId node) throws IOException {
        return directory.exists(MARK) && Arrays.equals(directory.readSmall(MARK, MAX_MARK_BYTES), mark(node));
    }

    private static byte[] mark(NodeId node) {
        return (HEAD + node + "\n").getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Destroys the keys of those nodes that the cluster has removed in an orderly way, and reports to the cluster if the host has no other
     * keys left. A failure is logged.
     *
     * @param nodes all roles that the process can have, in the order of their start
     * @param disks the paths of the dataserver's disks
     */
    public static void leave(List<NodeConfig> nodes, List<String> disks) {
        try {
            List<Leaver> leavers = new ArrayList<>();
            boolean keepsKeys = false;
            for (NodeConfig config : nodes) {
                Optional<NodeIdentity> identity = NodeIdentity.load(config.keys());
                Optional<Leaver> leaver = identity.isPresent()
                        ? permitted(new Leaver(config, config.files(), identity.get()))
                        : Optional.empty();
                leaver.ifPresent(leavers::add);
                keepsKeys |= leaver.isEmpty() && keepsKeys(config);
            }
            for (Leaver leaver : leavers) {
                destroyAllButIdentity(leaver);
                destroySeeds(leaver.identity.node(), disks);
            }
            // The first role's identity goes last, because a process cannot start without it while another role still
            // has one.
            for (Leaver leaver : leavers.reversed()) {
                leaver.config.keys().destroy(NodeIdentity.FILE);
                LOG.info("the keys and metadata in {} are destroyed", leaver.config.directory());
            }
            if (!keepsKeys) {
                for (Leaver leaver : leavers) {
                    var _ = acknowledge(leaver, true);
                }
            }
        } catch (IOException e) {
            LOG.error("the keys of this host are not destroyed, and the next start tries again: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Optional<Leaver> permitted(Leaver leaver) throws IOException, InterruptedException {
        if (!isMarked(leaver.directory, leaver.identity.node())) {
            if (!acknowledge(leaver, false)) {
                return Optional.empty();
            }
            leaver.directory.replace(MARK, mark(leaver.identity.node()));
        }
        return Optional.of(leaver);
    }

    private static boolean keepsKeys(NodeConfig config) throws IOException {
        if (hasLeft(config.files())) {
            config.keys().destroy(NodeIdentity.FILE + FileSystem.TEMPORARY_SUFFIX);
        }
        boolean keeps = config.keys().exists("") && !config.keys().list("").isEmpty();
        if (keeps) {
            LOG.warn(
                    "{} keeps its keys and metadata, because the cluster has not confirmed an orderly removal of its host",
                    config.directory());
        }
        return keeps;
    }

    /** Returns whether the cluster has committed the command. */
    private static boolean acknowledge(Leaver leaver, boolean keysDestroyed) throws IOException, InterruptedException {
        try (RemoteMetadataClient client = JoinedNode.client(leaver.identity, leaver.config)) {
            var _ = new SystemGroup(client, WallClock.SYSTEM, new SecureRandom())
                    .submit(new NodeCommand.AcknowledgeRemoval(leaver.identity.node(), keysDestroyed));
            return true;
        } catch (MetadataUnavailableException | RefusedException e) {
            LOG.info("the cluster has not confirmed the orderly removal of {}: {}", leaver.identity, e.getMessage());
            return false;
        }
    }

    /** The directories themselves stay, because they may be mount points or links. */
    private static void destroyAllButIdentity(Leaver leaver) throws IOException, InterruptedException {
        FileSystem directory = leaver.directory;
        try (FileSystem.Lock _ = lock(directory)) {
            List<String> secret = new ArrayList<>(SECRET);
            directory.list("").stream()
                    .filter(name -> name.startsWith(MetaserverProcess.FORMER))
                    .forEach(secret::add);
            for (String name : secret) {
                for (String entry : directory.exists(name) ? directory.list(name) : List.<String>of()) {
                    boolean isIdentity = name.equals(JoinedNode.KEYS) && entry.equals(NodeIdentity.FILE);
                    if (!isIdentity && !entry.equals("lost+found")) {
                        directory.destroy(name + "/" + entry);
                    }
                }
            }
        }
    }

    private static FileSystem.Lock lock(FileSystem directory) throws IOException, InterruptedException {
        long start = Ticker.SYSTEM.nanos();
        while (true) {
            try {
                return directory.lock(JoinedNode.LOCK);
            } catch (AlreadyLockedException e) {
                if (Ticker.SYSTEM.nanos() - start > LOCK_PATIENCE.toNanos()) {
                    throw e;
                }
                Thread.sleep(PAUSE);
            }
        }
    }

    /**
     * Destroys the seeds on the data disks. A host that was down during its removal still has them, and with them a
     * replaced recovery key could begin a recovery.
     */
    private static void destroySeeds(NodeId node, List<String> disks) {
        Set<String> hanging = DirectoryProbe.hangingForCommand(disks);
        for (String path : disks) {
            FileSystem disk = RealFileSystem.at(path);
            try {
                if (!hanging.contains(path)
                        && disk.exists(DiskIdentity.FILE_NAME)
                        && DiskIdentity.decode(disk.readSmall(DiskIdentity.FILE_NAME, DiskIdentity.BYTES))
                                .node()
                                .equals(node)) {
                    FileSystem backups = disk.subdirectory(BackupFiles.DIRECTORY);
                    for (long generation : BackupFiles.generations(backups)) {
                        backups.destroy(generation + "/" + Seed.NAME);
                    }
                }
            } catch (IOException e) {
                LOG.warn("the disk {} may keep a seed of the metadata backup: {}", path, e.getMessage());
            }
        }
    }
}
