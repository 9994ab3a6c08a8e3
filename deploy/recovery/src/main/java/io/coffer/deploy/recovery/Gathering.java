package io.coffer.deploy.recovery;

import static com.google.common.base.Preconditions.checkState;

import io.coffer.common.backup.disk.Seed;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.node.SurvivingDataservers;
import io.coffer.metaserver.join.RecoveryAdmission;
import io.coffer.metaserver.rpc.JoinService;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/**
 * Stands in for the lost metaservers: admits the hosts, and reaches their disks. It changes no stored object. Used by one thread.
 *
 * <p>Invariant: this host is admitted first, then the others are awaited, and only then do the disks that have answered count as the
 * cluster's. An earlier list would make the recovery give up disks that are on their way.
 */
final class Gathering implements AutoCloseable {
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(30);

    final Seed seed;

    /** The identity of the new metaserver. */
    final NodeIdentity self;

    final JoinLine line;
    final SurvivingDataservers dataservers;

    private final CombinedConfig config;
    private final ReturningHost host;
    private final ClusterRecovery.Operator operator;
    private final RecoveryAdmission admission;
    private final HostWait wait;
    private final FutureTask<?> ownDisks = new FutureTask<>(this::serveOwnDisks);
    private final Thread starter = Thread.ofPlatform().name("start-dataserver").unstarted(ownDisks);
    private boolean hasGathered;

    /** Opens the port of the metaserver. */
    Gathering(Seed seed, CombinedConfig config, ReturningHost host, ClusterRecovery.Operator operator)
            throws IOException, StartException {
        this.seed = seed;
        this.config = config;
        this.host = host;
        this.operator = operator;
        MetaserverConfig metaserver = config.metaserver();
        this.self = ServingCheck.identity(seed, metaserver.hosts());
        this.line = new JoinLine(
                List.of(metaserver.rpc().reachedAt()),
                Invitation.make(self.authority(), new SecureRandom()).forRecovery());
        AtomicReference<HostWait> waiting = new AtomicReference<>();
        this.admission = new RecoveryAdmission(
                seed,
                line,
                () -> Stream.ofNullable(waiting.get())
                        .flatMap(begun -> begun.present().keySet().stream())
                        .toList(),
                WallClock.SYSTEM);
        this.dataservers = new SurvivingDataservers(
                new ClusterIdReply(self.cluster(), seed.clusterVersion(), Map.of()),
                seed.map(),
                self,
                metaserver.rpc().address(),
                List.of(new JoinService(admission, Ticker.SYSTEM)),
                operator::print);
        this.wait = new HostWait(seed, dataservers, admission, this::runningMetaservers, operator::print);
        waiting.set(wait);
    }

    /** Gives the other roles of this host their certificates, and starts its dataserver. */
    void admitThisHost() throws IOException, JoinException, InterruptedException {
        host.admitOthers(
                line, RecoveryAdmission.back(seed, config.process().node().name(), host.past(), _ -> true));
        host.remember(line.metaservers());
        starter.start();
    }

    /**
     * Serves this host's disks. A starting dataserver already serves them while it waits for its registration, which lasts until the thread
     * is interrupted.
     */
    private boolean serveOwnDisks() throws StartException, IOException, InterruptedException {
        if (!host.usableDisks().isEmpty()) {
            ProcessEnvironment environment =
                    new ProcessEnvironment(Map.of(), WallClock.SYSTEM, new RemovedNodeExit(() -> {}));
            DataserverProcess.start(config.dataserver().withDisks(host.usableDisks()), environment)
                    .close();
        }
        return true;
    }

    /** @param patience see {@link HostWait#await} */
    void awaitOtherHosts(Optional<Duration> patience) throws IOException, StartException, InterruptedException {
        checkState(starter.getState() != Thread.State.NEW, "this host has not been admitted");
        operator.invite(line);
        wait.await(patience, ownDisks, config.dataserver().node().name());
        admission.endForDisks();
        hasGathered = true;
    }

    void warnOfAbsentHosts() {
        if (wait.missingDisks() >= seed.copies()) {
            operator.print("WARNING: " + wait.missingDisks()
                    + " disks are missing, and may have a newer backup than those that are here.");
        }
        int returned = admission.admitted(Node.Role.METASERVER).size() + 1;
        if (2 * returned < seed.metaservers().size() && wait.missingDisks() > 0) {
            operator.print(
                    "WARNING: Most former metaservers may be on the absent hosts. Keep clients away from each of those until the line has run there.");
        }
    }

    /** The dataservers that have answered, with their disks. */
    Map<Node, List<DiskStatus>> present() {
        checkState(hasGathered, "the wait for the other hosts has not ended");
        return wait.present();
    }

    /** The dataservers that have got a certificate, by their names, also those that have not started. */
    Map<String, NodeId> admitted() {
        return admission.admitted(Node.Role.DATASERVER);
    }

    /** The former metaservers that answer now. */
    List<Node> runningMetaservers() {
        return new ServingCheck(self, seed.map())
                .running(line.metaservers().getFirst().toString());
    }

    /** Whether a rename may span two groups. */
    boolean hasSplits() {
        return seed.map().bucketGroups().stream().anyMatch(GroupId::isForked);
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (SurvivingDataservers _ = dataservers) {
            if (starter.isAlive()) {
                starter.interrupt();
                starter.join(STOP_TIMEOUT);
            }
        }
    }
}
