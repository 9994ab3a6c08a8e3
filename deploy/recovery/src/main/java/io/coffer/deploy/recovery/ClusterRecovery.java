package io.coffer.deploy.recovery;

import static com.google.common.base.Verify.verify;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.SoleWriterTarget;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.JoinedNode;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.backup.DiskCopy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * The work of {@code coffer recover} on a stopped host, after the cluster has lost most of its metaservers. Used by one thread.
 *
 * <p>Steps:
 *
 * <ol>
 *   <li>Export this host's own metadata as one more source, and set them aside ({@link FormerMetaserver}).
 *   <li>Stand in for the metaservers, and admit the other hosts, which stop their metaservers too ({@link Gathering}).
 *   <li>List the backups on their disks, and order all sources from the newest on ({@link Sources}).
 *   <li>Unpack the first intact source, compare it with the disks, and show the losses ({@link RecoveredState}).
 *   <li>Once the operator agrees, install it as the state of this host's new metaserver.
 * </ol>
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>No stored object changes, and nothing is installed, before the operator has seen the losses and agreed.
 *   <li>The state belongs to the cluster of the disks, and the hosts get every version of the cluster key that it needs
 *       ({@link #requireKnownKey}).
 *   <li>No former metaserver answers when the state is installed ({@link #requireNoFormerMetaserver}), and none is a member of any group
 *       afterwards. Two sets of metaservers over the same disks would delete each other's objects.
 *   <li>This host's own metadata are never overwritten. They are put back if the recovery fails, or by the next run if it is interrupted
 *       ({@link #undo}).
 * </ol>
 *
 * <p>Steps 2 to 4 only read the objects on the disks, and unpack into a scratch directory, so a recovery that ends before step 5 can be
 * repeated or undone. After step 5, a former metaserver that returns cannot compete: the hosts that took part refuse it, the cluster map lists
 * it as removed, and the new logs are far ahead of its own.
 */
public final class ClusterRecovery {
    /** The subdirectory of the metaserver's directory for files that must survive an interruption. */
    private static final String WORK = "recovery";

    private static final String SURVIVOR = "survivor";

    private static final int LISTED = 10;

    private final CombinedConfig config;
    private final Sources sources;
    private final Operator operator;
    private final ReturningHost host;
    private final FileSystem directory;

    /** The person or program that runs the command. */
    public interface Operator {
        void print(String line);

        /** Receives the command line with which the other hosts join, as soon as they can use it. */
        void invite(JoinLine line) throws IOException;

        /** Throws unless the operator accepts the losses that were shown. */
        void confirm() throws IOException;
    }

    /**
     * The outcome.
     *
     * @param summary as {@link RestoreSource#result} has it
     * @param steps the sentences that name the remaining work of the operator
     * @param hosts the names of the hosts that have taken part
     */
    public record Recovered(String source, Map<String, Object> summary, List<String> steps, List<String> hosts) {}

    public ClusterRecovery(CombinedConfig config, Sources sources, Operator operator) throws IOException {
        this.config = config;
        this.sources = sources;
        this.operator = operator;
        this.host = new ReturningHost(config, operator::print);
        this.directory = config.metaserver().node().files();
        if (!config.process().roles().contains(Node.Role.METASERVER)) {
            throw new BackupException("this host runs no metaserver: run this command on one that does");
        }
    }

    public ReturningHost host() {
        return host;
    }

    /** The sealed seeds on this host's disks. */
    public List<SortedMap<Long, ByteBuffer>> seeds() throws IOException {
        List<SortedMap<Long, ByteBuffer>> seeds = new ArrayList<>();
        for (String disk : host.disks().keySet()) {
            seeds.add(DiskSeeds.read(RealFileSystem.at(disk)));
        }
        return seeds;
    }

    /** Whether this host has metadata, or has set them aside in an interrupted run. */
    public boolean hasSurvivor() throws IOException {
        return MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META))
                || directory.exists(WORK + "/" + SURVIVOR);
    }

    /**
     * @param known the seed from this host's disks; empty if it must be made from a source
     * @param patience see {@link HostWait#await}
     */
    public Recovered run(Optional<Seed> known, Optional<Duration> patience)
            throws IOException, StartException, JoinException, InterruptedException {
        host.requireStopped();
        try (FileSystem.Lock _ = directory.lock(JoinedNode.LOCK)) {
            FileSystem work = directory.subdirectory(WORK);
            FormerMetaserver former = new FormerMetaserver(config.metaserver().node(), operator::print);
            former.export((cluster, _, millis) -> BackupRepository.open(
                    new SoleWriterTarget(new DirectoryTarget(work.subdirectory(SURVIVOR)), DiskCopy.PIECE_BYTES),
                    BackupKey.NONE,
                    new BackupOwner(cluster, cluster.value()),
                    () -> millis));
            sources.addSurvivor(work.subdirectory(SURVIVOR));
            // The hosts must not go back to the secrets from before a renewal while a later state is at hand.
            boolean isKnown = known.isPresent() && !sources.hasOutgrown(known.get());
            Seed seed = isKnown ? known.get() : SourceSeed.of(sources, work);
            if (!isKnown) {
                ServingCheck.refuseIfServing(seed);
            }
            former.retire();
            try {
                Recovered recovered = recover(seed, patience);
                directory.deleteRecursively(WORK);
                return recovered;
            } catch (IOException | StartException | JoinException | RuntimeException e) {
                var _ = putBack();
                throw e;
            }
        }
    }

    /**
     * Puts this host's former metaserver back after an interrupted run, because the other metaservers may have returned. Returns whether it
     * was put back.
     */
    public boolean undo() throws IOException {
        if (!directory.exists(WORK + "/" + SURVIVOR)) {
            return false;
        }
        try (FileSystem.Lock _ = directory.lock(JoinedNode.LOCK)) {
            return putBack();
        } catch (AlreadyLockedException e) {
            return false;
        }
    }

    private boolean putBack() throws IOException {
        boolean isBack = directory.exists(WORK + "/" + SURVIVOR)
                && new FormerMetaserver(config.metaserver().node(), operator::print).putBack();
        if (isBack) {
            host.acceptFormer();
            directory.deleteRecursively(WORK);
        }
        return isBack;
    }

    /** Steps 2 to 5, during which this host stands in for the metaservers. */
    private Recovered recover(Seed seed, Optional<Duration> patience)
            throws IOException, StartException, JoinException, InterruptedException {
        verify(
                !MetadataRestore.isInUse(directory.subdirectory(MetaserverProcess.META)),
                "the former metadata of this host have not been set aside");
        try (Gathering hosts = new Gathering(seed, config, host, operator)) {
            hosts.admitThisHost();
            hosts.awaitOtherHosts(patience);
            sources.addDisks(hosts.dataservers, hosts.present());
            hosts.warnOfAbsentHosts();
            return restoreFirstIntact(listSources(hosts), hosts);
        }
    }

    private List<Source> listSources(Gathering hosts) {
        List<Source> ordered = sources.newestFirst(hosts.hasSplits()).stream()
                .filter(sources::isAllowed)
                .filter(source -> {
                    boolean own = source.backup().summary().cluster().equals(hosts.self.cluster());
                    if (!own) {
                        operator.print(source.label() + " is of another cluster than the disks.");
                    }
                    return own;
                })
                .toList();
        operator.print("\nSources of metadata, the newest first");
        ordered.stream()
                .map(source -> "  " + source.time() + "  " + source.label())
                .distinct()
                .limit(LISTED)
                .forEach(operator::print);
        return ordered;
    }

    private Recovered restoreFirstIntact(List<Source> ordered, Gathering hosts) throws IOException, StartException {
        for (Source source : ordered) {
            requireKnownKey(source, hosts.seed);
            operator.print("\nTaking " + source.label() + ".");
            try (MetadataRestore restore = MetadataRestore.begin(directory.subdirectory(MetaserverProcess.META))) {
                RecoveredState state = new RecoveredState(source, sources, hosts, config.metaserver(), operator::print);
                state.prepare(restore);
                state.printLosses();
                operator.confirm();
                requireNoFormerMetaserver(hosts);
                host.refuse(hosts.seed.metaservers());
                Recovered recovered = state.install(restore);
                host.stopAwaiting();
                return recovered;
            } catch (DamagedException | DamagedFileException e) {
                operator.print(
                        "The next source is tried, because " + source.label() + " is damaged: " + e.getMessage());
            } catch (RefusedException e) {
                throw new StartException("the metadata in " + source.label() + " cannot be used: " + e.getMessage(), e);
            }
        }
        throw new BackupException(sources.remedy());
    }

    private static void requireKnownKey(Source source, Seed seed) throws IOException {
        if (source.clusterKey()
                .filter(key -> !seed.openClusterKey().versions().containsAll(key.versions()))
                .isPresent()) {
            throw new BackupException(
                    source.label()
                            + " is from a renewal of the secrets that this host knows nothing of: run this command on another host, or with another recovery key");
        }
    }

    private static void requireNoFormerMetaserver(Gathering hosts) throws BackupException {
        List<Node> returned = hosts.runningMetaservers();
        if (!returned.isEmpty()) {
            throw new BackupException(returned.getFirst().label()
                    + " has started meanwhile, so the recovery has changed no object. Run this command again");
        }
    }
}
