package io.coffer.deploy.recovery;

import io.coffer.common.backup.disk.Seed;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.unit.Durations;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.SurvivingDataservers;
import io.coffer.metaserver.join.RecoveryAdmission;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits until enough hosts have joined with their disks, and until every former metaserver has stopped. Used by one thread. */
final class HostWait {
    private static final Duration PAUSE = Duration.ofSeconds(1);

    /** How long the recovery waits for a further host once the cluster could do without it. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Seed seed;
    private final SurvivingDataservers dataservers;
    private final RecoveryAdmission admission;
    private final Supplier<List<Node>> running;
    private final Consumer<String> out;
    private volatile Map<Node, List<DiskStatus>> present = Map.of();

    /** @param running finds the former metaservers that still answer */
    HostWait(
            Seed seed,
            SurvivingDataservers dataservers,
            RecoveryAdmission admission,
            Supplier<List<Node>> running,
            Consumer<String> out) {
        this.seed = seed;
        this.dataservers = dataservers;
        this.admission = admission;
        this.running = running;
        this.out = out;
    }

    /** The dataservers that answered the last poll, with their disks. Any thread may call it. */
    Map<Node, List<DiskStatus>> present() {
        return present;
    }

    /**
     * @param patience replaces {@link #PATIENCE}, and also ends the wait for hosts that the cluster cannot do without
     * @param own the start of this host's dataserver. It fails if that start does, and succeeds at once on a host without disks
     * @param ownName that dataserver, which is awaited in any case
     */
    void await(Optional<Duration> patience, Future<?> own, String ownName) throws StartException, InterruptedException {
        long hosts =
                seed.map().disks().values().stream().map(Disk::node).distinct().count();
        long newsNanos = System.nanoTime();
        String said = "";
        while (true) {
            if (own.state() == Future.State.FAILED) {
                throw new StartException(
                        "this host's dataserver has failed: "
                                + own.exceptionNow().getMessage(),
                        own.exceptionNow());
            }
            present = dataservers.present();
            boolean ownIsHere = own.isDone()
                    || present.keySet().stream().anyMatch(node -> node.name().equals(ownName));
            List<Node> former = running.get();
            Set<NodeId> here = present.keySet().stream().map(Node::id).collect(Collectors.toSet());
            boolean starting =
                    !here.containsAll(admission.admitted(Node.Role.DATASERVER).values());
            List<Node> unjoined = present.keySet().stream()
                    .filter(node -> !node.name().equals(ownName) && !dataservers.hasJoined(node))
                    .toList();
            boolean complete =
                    ownIsHere && !starting && unjoined.isEmpty() && (missingDisks() == 0 || here.size() >= hosts);
            String status = "%d of %d hosts and %d of %d disks are here.%s"
                    .formatted(
                            here.size(),
                            hosts,
                            seed.map().disks().size() - missingDisks(),
                            seed.map().disks().size(),
                            request(former, unjoined));
            boolean suffices = ownIsHere && (patience.isPresent() || hosts - here.size() < seed.copies());
            if (!status.equals(said)) {
                newsNanos = System.nanoTime();
                said = status;
                out.accept(status
                        + (complete || !ownIsHere || !former.isEmpty()
                                ? ""
                                : suffices
                                        ? " The recovery goes on without the others in "
                                                + Durations.print(patience.orElse(PATIENCE)) + "."
                                        : " If no more will come, run this command again with --wait 10s."));
            }
            if (former.isEmpty()
                    && (complete
                            || suffices
                                    && System.nanoTime() - newsNanos
                                            >= patience.orElse(PATIENCE).toNanos())) {
                if (!unjoined.isEmpty()) {
                    out.accept(
                            "WARNING: The line has not run for " + labels(unjoined)
                                    + ". Keep the absent hosts off until it has, because a former metaserver could use those disks.");
                }
                return;
            }
            Thread.sleep(PAUSE);
        }
    }

    private static String request(List<Node> former, List<Node> unjoined) {
        if (!former.isEmpty()) {
            return " Run the line also on the hosts of " + labels(former) + ", which must stop.";
        }
        return unjoined.isEmpty() ? "" : " The line has yet to run for " + labels(unjoined) + ".";
    }

    private static String labels(List<Node> nodes) {
        return nodes.stream().map(Node::label).sorted().collect(Collectors.joining(", "));
    }

    /** The number of the cluster's disks that no host has brought. */
    long missingDisks() {
        Set<DiskId> found = present.values().stream()
                .flatMap(List::stream)
                .filter(disk -> disk.state() != Disk.State.FAILED)
                .map(DiskStatus::disk)
                .collect(Collectors.toSet());
        return seed.map().disks().keySet().stream()
                .filter(disk -> !found.contains(disk))
                .count();
    }
}
