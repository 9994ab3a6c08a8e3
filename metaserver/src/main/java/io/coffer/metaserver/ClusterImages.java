package io.coffer.metaserver;

import io.coffer.common.backup.log.LogPositions;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.split.RenameHold;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.cut.LogCuts;
import io.coffer.metaserver.cut.LogSource;
import io.coffer.metaserver.image.ImageSource;
import io.coffer.metaserver.image.MetadataImages;
import io.coffer.metaserver.rpc.RemoteImages;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Takes images of all groups of a cluster: from this server's own members where it has them, and from other metaservers otherwise. Thread-safe. */
final class ClusterImages {

    private static final int ATTEMPTS = 10;

    /** With the attempts, this outlasts the pause of a split. */
    private static final Duration BETWEEN_ATTEMPTS = Duration.ofSeconds(1);

    private static final int MAX_THREADS = 64;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(15);

    private final NodeId self;
    private final ImageSource local;
    private final LogCuts cuts;
    private final RemoteMetadataClient remote;
    private final TimedCalls<IOException> calls;

    ClusterImages(
            NodeId self,
            ImageSource local,
            LogCuts cuts,
            RemoteMetadataClient remote,
            WallClock clock,
            RandomGenerator random) {
        this.self = self;
        this.local = local;
        this.cuts = cuts;
        this.remote = remote;
        this.calls = new TimedCalls<>(
                remote,
                clock,
                random,
                CALL_TIMEOUT,
                cause -> cause instanceof InterruptedException
                        ? new InterruptedIOException("the backup was given up")
                        : new IOException("the system group doesn't answer", cause));
    }

    /**
     * From cluster version 9 on, the images show one moment. Earlier ones are taken one after the other while renames wait, and a restore finishes
     * or undoes the forks that they show.
     */
    MetadataImages take() throws IOException {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                MetadataImages taken = takeOnce();
                if (taken != null) {
                    return taken;
                }
                Thread.sleep(BETWEEN_ATTEMPTS);
            } catch (RefusedException e) {
                throw refused(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the backup was given up");
            }
        }
        throw new IOException("metadata groups were founded or split meanwhile, or were slow to answer: try again");
    }

    /** Null if a group was added meanwhile, is being split, or a rename has not waited. */
    private @Nullable MetadataImages takeOnce() throws IOException, RefusedException {
        ClusterMap map = map();
        SortedMap<GroupId, List<ImageSource>> sources = new TreeMap<>();
        map.groups().forEach((id, group) -> sources.put(id, sourcesOf(group, map)));
        long servers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .count();
        boolean hasForks = sources.lastKey().isForked();
        int threads = hasForks ? (int) Math.min(servers, MAX_THREADS) : 1;
        MetadataImages taken =
                hasForks && calls.query(new ClusterQuery.GetClusterId()).version() < KnownVersions.RELEASE_0_6
                        ? takeWhileRenamesWait(sources, threads)
                        : MetadataImages.take(sources, threads, () -> {});
        boolean fit = false;
        try {
            fit = taken != null && makeFit(taken, sources.keySet(), threads);
            return fit ? taken : null;
        } finally {
            if (taken != null && !fit) {
                taken.close();
            }
        }
    }

    private boolean makeFit(MetadataImages taken, Set<GroupId> groups, int threads)
            throws IOException, RefusedException {
        if (taken.version() < KnownVersions.RELEASE_0_6) {
            return map().groups().keySet().equals(groups);
        }
        LogPositions cut;
        try {
            cut = cuts.take(LogSource.Progress.UNKNOWN).positions();
        } catch (InterruptedIOException e) {
            throw e;
        } catch (IOException e) {
            // The next attempt waits for the election, or names the group that has no leader.
            return false;
        }
        return cut.groups().equals(groups) && taken.advance(cut, threads);
    }

    private @Nullable MetadataImages takeWhileRenamesWait(SortedMap<GroupId, List<ImageSource>> sources, int threads)
            throws IOException, RefusedException {
        RenameHold<IOException> hold = new RenameHold<>(calls);
        hold.begin();
        MetadataImages taken = null;
        boolean held = false;
        try {
            try {
                taken = MetadataImages.take(sources, threads, () -> renew(hold));
            } finally {
                held = hold.end();
            }
            return held ? taken : null;
        } finally {
            if (taken != null && !held) {
                taken.close();
            }
        }
    }

    private static void renew(RenameHold<IOException> hold) throws IOException {
        try {
            hold.renew();
        } catch (RefusedException e) {
            throw refused(e);
        }
    }

    private static IOException refused(RefusedException e) {
        return new IOException("the system group has refused a call: " + e.getMessage(), e);
    }

    /** The order is the same every time, because only the files of one member are the same from backup to backup. */
    private List<ImageSource> sourcesOf(MetadataGroup group, ClusterMap map) {
        return group.members().stream()
                .map(map.nodes()::get)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing((Node node) -> !node.id().equals(self))
                        .thenComparing(Node::state)
                        .thenComparing(Node::label))
                .map(node -> node.id().equals(self)
                        ? local
                        : new RemoteImages(() -> remote.channel(node.id()), node.label()))
                .toList();
    }

    /** Asks the leader, because the map that is pushed here may lack a new group. */
    private ClusterMap map() throws IOException, RefusedException {
        return calls.query(new ClusterQuery.GetClusterMap()).map();
    }
}
