package io.coffer.common.cluster;

import io.coffer.common.id.NodeId;
import io.coffer.common.metric.MetricSet;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The gauges that are derived from the cluster map. Each method fills the set of one scrape. */
public final class ClusterMetrics {
    private ClusterMetrics() {}

    public static void revision(ClusterMap map, MetricSet now) {
        now.gauge("coffer.map.revision", "The revision of the cluster map in this process", map::revision);
    }

    public static void health(ClusterMap map, MetricSet now) {
        RepairStatus status = RepairStatus.of(map);
        now.gauge("coffer.members.behind", "Volume members that lack chunks", status::membersBehind);
        now.gauge(
                "coffer.members.gone",
                "Volume members on nodes or disks that are not expected back",
                status::membersGone);

        Map.of(
                        "whole",
                        status.healthy(),
                        "degraded",
                        status.degraded(),
                        "at_risk",
                        status.atRisk(),
                        "unavailable",
                        status.unavailable())
                .forEach((state, count) -> now.labelled("state", state)
                        .gauge(
                                "coffer.volumes",
                                "Volumes by state: whole (healthy), degraded, at_risk or unavailable",
                                () -> count));
        now.gauge(
                "coffer.nodes.maintenance",
                "Nodes in maintenance",
                () -> map.nodes().values().stream()
                        .filter(Node::isInMaintenance)
                        .count());
        now.gauge(
                "coffer.disks.draining",
                "Disks that are being drained, alone or with their node",
                () -> map.disks().keySet().stream().filter(map::isDraining).count());
        now.gauge(
                "coffer.members.draining",
                "Volume members that still need a draining disk",
                () -> map.volumes().values().stream()
                        .flatMap(Volume::usedDisks)
                        .filter(map::isDraining)
                        .count());
        map.groups()
                .values()
                .forEach(group -> group(
                        group, now.labelled("group", Integer.toString(group.id().value()))));
        // Every role and state is listed, so that a count can fall to 0.
        for (Node.Role role : Node.Role.values()) {
            for (Node.State state : Node.State.values()) {
                long count = map.nodes().values().stream()
                        .filter(node -> node.role() == role && node.state() == state)
                        .count();
                now.labelled("role", lower(role), "state", lower(state))
                        .gauge("coffer.nodes", "Nodes by role and state: up, down or lost", () -> count);
            }
        }
    }

    private static void group(MetadataGroup group, MetricSet now) {
        now.gauge(
                "coffer.group.size.bytes",
                "The approximate size of one member of a metadata group",
                group.load()::bytes);
        now.gauge(
                "coffer.group.requests.per.second",
                "The commands and queries of a metadata group, averaged over about a day",
                group.load()::requestsPerSecond);
        now.gauge(
                "coffer.group.moving",
                "1 while a member of a metadata group moves, else 0",
                () -> group.move() == null ? 0 : 1);
    }

    public static void backlog(ClusterMap map, long nowMillis, MetricSet now) {
        List<SiteBacklog> sites = SiteBacklog.of(map);
        now.gauge(
                "coffer.sites.backlog.seconds",
                "The age of the oldest write that an asynchronous site may lack",
                () -> sites.stream()
                        .mapToLong(site -> site.seconds(nowMillis))
                        .max()
                        .orElse(0));
        now.gauge(
                "coffer.sites.backlog.volumes",
                "Volumes with writes that an asynchronous site may lack, summed over the sites",
                () -> sites.stream().mapToInt(SiteBacklog::volumes).sum());
    }

    /** @param silence the time since each node's last heartbeat */
    public static void heartbeats(ClusterMap map, Map<NodeId, Duration> silence, MetricSet now) {
        silence.forEach((id, silent) -> {
            Node node = map.nodes().get(id);
            if (node != null) {
                now.labelled("node", node.label(), "role", lower(node.role()))
                        .gauge(
                                "coffer.heartbeat.age.seconds",
                                "Time since a node's last heartbeat; only on the leader of the system group",
                                () -> Math.max(0, silent.toMillis()) / 1000.0);
            }
        });
    }

    private static String lower(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }
}
