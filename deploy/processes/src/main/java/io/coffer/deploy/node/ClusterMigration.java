package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.VersionObstacles;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.metaserver.background.group.GroupMigration;
import io.coffer.metaserver.background.step.Calls;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Migrates an older cluster whose processes run and {@linkplain ClusterVersion wait}. It calls the metaservers with the certificate of one of them,
 * because no admin API serves yet, and it writes no file.
 */
public final class ClusterMigration {
    /** Within this time, a leader has received a heartbeat from every running node, and has marked the others as down. */
    private static final Duration HEARING = Duration.ofSeconds(15);

    /** The wait for processes that have just been started, which must replay their logs and elect leaders. */
    private static final Duration STARTING = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(250);

    private final Calls calls;
    private final Consumer<String> out;

    private ClusterMigration(Calls calls, Consumer<String> out) {
        this.calls = calls;
        this.out = out;
    }

    /** Whether a directory belongs to a node of a cluster. */
    public static boolean isNode(FileSystem directory) throws IOException {
        return directory.exists(JoinedNode.KEYS + "/" + NodeIdentity.FILE);
    }

    /**
     * Migrates the cluster if it needs that, and returns whether it did.
     *
     * @param directory that of a {@linkplain #isNode node}
     * @param out gets lines for the operator
     * @param pending gets each bucket group that has not answered, and is migrated as soon as it does
     */
    public static <E extends Exception> boolean run(
            FileSystem directory, Consumer<String> out, Consumer<GroupId> pending, MigrationPlan.Consent<E> consent)
            throws E, StartException, IOException, InterruptedException, MetadataUnavailableException,
                    RefusedException {
        NodeIdentity identity =
                NodeIdentity.load(directory.subdirectory(JoinedNode.KEYS)).orElseThrow();
        if (identity.role() != Node.Role.METASERVER) {
            throw new StartException(
                    directory + " belongs to a " + identity.role().word() + ": name the directory of a metaserver");
        }
        long since = System.nanoTime();
        for (boolean first = true; System.nanoTime() - since < STARTING.toNanos(); first = false) {
            // A metaserver of an older store may write this file only now.
            List<String> metaservers = new StoredMetaservers(directory)
                    .after(List.of()).stream().map(HostPort::toString).toList();
            if (!metaservers.isEmpty()) {
                try (RemoteMetadataClient metadata = new RemoteMetadataClient(
                        JoinedNode.connector(new ClusterTls(() -> identity)),
                        metaservers,
                        RemoteMetadataClient.Settings.DEFAULT,
                        Ticker.SYSTEM)) {
                    ClusterMigration migration =
                            new ClusterMigration(new Calls(metadata, WallClock.SYSTEM, new SecureRandom()), out);
                    Optional<MigrationPlan> plan = migration.plan();
                    if (plan.isPresent()) {
                        return migration.run(plan.get(), pending, consent);
                    }
                }
            }
            if (first) {
                out.accept("Waiting up to a minute for the metaservers, which must run this release.");
            }
            Thread.sleep(PAUSE);
        }
        throw new StartException("too few metaservers answer, and nothing was changed:"
                + " start all processes of the cluster with this release, and repeat this command while they wait");
    }

    /** Empty if the system group does not answer. */
    private Optional<MigrationPlan> plan() throws RefusedException, InterruptedException {
        try {
            return Optional.of(new MigrationPlan(cluster().version()));
        } catch (MetadataUnavailableException e) {
            return Optional.empty();
        }
    }

    private <E extends Exception> boolean run(
            MigrationPlan plan, Consumer<GroupId> pending, MigrationPlan.Consent<E> consent)
            throws E, StartException, InterruptedException, MetadataUnavailableException, RefusedException {
        if (!plan.isDue()) {
            return false;
        }
        awaitNodes().nodes().values().stream()
                .filter(node -> node.state() != Node.State.UP)
                .map(node -> "The " + node.role().word() + " " + node.label()
                        + " is away. After the migration, it can return only with this release.")
                .sorted()
                .forEach(out);
        consent.require(plan);
        // A process of an older release may have started while the operator was reading.
        List<GroupId> bucketGroups = List.copyOf(awaitNodes().bucketGroups());
        GroupMigration.run(calls, bucketGroups).forEach(pending);
        return true;
    }

    /** Returns the map once every node is away or runs a release that knows the version. */
    private ClusterMap awaitNodes()
            throws StartException, InterruptedException, MetadataUnavailableException, RefusedException {
        long since = System.nanoTime();
        while (true) {
            ClusterMap map = calls.map();
            List<String> obstacles =
                    VersionObstacles.ignoringAway(map, cluster().nodes(), KnownVersions.SERVED);
            if (obstacles.isEmpty()) {
                return map;
            }
            if (System.nanoTime() - since > HEARING.toNanos()) {
                throw new StartException(String.join(", ", obstacles)
                        + ". Nothing was changed: restart these processes with this release, or stop them");
            }
            Thread.sleep(PAUSE);
        }
    }

    private ClusterIdReply cluster() throws MetadataUnavailableException, RefusedException, InterruptedException {
        return calls.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId());
    }
}
