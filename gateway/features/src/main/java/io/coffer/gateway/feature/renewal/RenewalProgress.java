package io.coffer.gateway.feature.renewal;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.ClusterTls;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A renewal in the terms of an operator, who knows hosts rather than nodes. */
public final class RenewalProgress {
    /** A step that takes longer counts as stuck. The wait for slow uploads is allowed in addition. */
    public static final Duration PATIENCE = Duration.ofMinutes(5);

    private final Renewal renewal;
    private final ClusterMap map;
    private final Map<String, List<Renewal.Member>> byLocation = new HashMap<>();

    public RenewalProgress(Renewal renewal, ClusterMap map) {
        this.renewal = renewal;
        this.map = map;
        for (Renewal.Member member : renewal.members()) {
            Node node = map.nodes().get(member.node());
            if (node != null) {
                byLocation
                        .computeIfAbsent(Host.locationOf(node), _ -> new ArrayList<>())
                        .add(member);
            }
        }
    }

    public Renewal renewal() {
        return renewal;
    }

    public ClusterMap map() {
        return map;
    }

    /** The number of the present step; 0 while the renewal is only prepared. */
    public int stepNumber() {
        return Math.min(work().size(), (int)
                work().stream().filter(step -> !step.isAfter(renewal.step())).count());
    }

    public int steps() {
        return work().size();
    }

    private List<RenewalStep> work() {
        return renewal.scope().steps().stream()
                .filter(step -> step != RenewalStep.PREPARED && step != RenewalStep.DONE)
                .toList();
    }

    public List<Host> trusted() {
        return Host.allOf(map).stream()
                .filter(host -> hasHosts() && !membersOn(host).isEmpty())
                .toList();
    }

    /** After the end, a host that runs has joined since, and is not listed. */
    public List<Host> leftOut() {
        return Host.allOf(map).stream()
                .filter(host -> hasHosts() && membersOn(host).isEmpty())
                .filter(host -> renewal.step() != RenewalStep.DONE || !isUp(host))
                .toList();
    }

    /** The hosts for which the present step waits. */
    public List<Host> awaited() {
        return trusted().stream()
                .filter(host -> renewal.isRunning() && membersOn(host).stream().anyMatch(Renewal.Member::awaited))
                .toList();
    }

    public List<Renewal.Member> membersOn(Host host) {
        return List.copyOf(byLocation.getOrDefault(host.location(), List.of()));
    }

    public static boolean isUp(Host host) {
        return host.nodes().stream().allMatch(node -> node.state() == Node.State.UP);
    }

    /** Whether the only node that can continue it is down, or has left the cluster. */
    public boolean isDriverDown() {
        Node driver = map.nodes().get(renewal.driver());
        return hasHosts() && renewal.step() != RenewalStep.DONE && (driver == null || driver.state() != Node.State.UP);
    }

    public boolean isStuck(long nowMillis) {
        Duration allowed =
                renewal.step() == RenewalStep.RECONNECT ? PATIENCE.plus(ClusterTls.TRANSFER_PATIENCE) : PATIENCE;
        return renewal.isRunning()
                && (!renewal.problem().isEmpty() || nowMillis - renewal.stepMillis() > allowed.toMillis());
    }

    private boolean hasHosts() {
        return renewal.scope() != Renewal.Scope.SINGLE_NODE
                && !renewal.members().isEmpty();
    }
}
