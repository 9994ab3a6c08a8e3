package io.coffer.metaserver.renewal;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.renewal.Renewal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Decides when the cluster renews its certificate authority by itself. */
public final class ExpiringAuthority {
    /** The time that clients have to get the new authority. */
    static final Duration NOTICE = Duration.ofDays(365);

    /** From this time before the expiry on, nodes that are lost no longer delay the renewal. They then need a new join line. */
    static final Duration LAST_NOTICE = Duration.ofDays(90);

    /** An automatic renewal that has not moved for this time is begun again, because its driver may be gone. */
    static final Duration STALLED = Duration.ofDays(1);

    private ExpiringAuthority() {}

    /** The nodes with which a renewal should begin now; empty if none should. */
    public static List<Renewal.Member> dueFor(Instant expiry, Optional<Renewal> last, ClusterMap map, Instant now) {
        boolean isDue = last.filter(Renewal::isRunning)
                .map(running -> running.scope() == Renewal.Scope.AUTHORITY
                        && now.isAfter(
                                Instant.ofEpochMilli(running.stepMillis()).plus(STALLED)))
                .orElse(now.isAfter(expiry.minus(NOTICE)));
        boolean isUrgent = now.isAfter(expiry.minus(LAST_NOTICE))
                || last.filter(Renewal::isRunning).isPresent();
        List<Node> nodes = map.nodes().values().stream()
                .filter(node -> !node.isSuperseded() && !(isUrgent && node.state() == Node.State.LOST))
                .toList();
        return isDue && nodes.stream().allMatch(node -> node.state() == Node.State.UP)
                ? nodes.stream()
                        .map(node -> Renewal.Member.trusted(node.id(), ""))
                        .toList()
                : List.of();
    }
}
