package io.coffer.metaserver.background.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeState;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The failure detector: it commits changes of the nodes' states, based on their heartbeats. A node without a heartbeat so far gets a full
 * timeout, counted from when this server became the leader or the node registered. It also runs while an older cluster waits for its
 * migration, so it submits only commands that the stored cluster version allows.
 */
public final class NodeWatch implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(NodeWatch.class);

    private final Calls calls;
    private final Groups groups;
    private final Heartbeats heartbeats;
    private final Ticker ticker;
    private final Duration lostAfter;
    private final MaintenanceWatch maintenance;

    private boolean led;

    /** Whether this leader has stored its {@link #lostAfter}. */
    private boolean published;

    /** The observations of each node during this term as leader. */
    private final Map<NodeId, Seen> seen = new HashMap<>();

    /** @param fromNanos the start of the timeout, unless a heartbeat has arrived since */
    private record Seen(Node.State state, long fromNanos) {}

    /** @param lostAfter how long a node may be silent before its members are replaced */
    public NodeWatch(Calls calls, Groups groups, Heartbeats heartbeats, Ticker ticker, Duration lostAfter) {
        this.calls = calls;
        this.groups = groups;
        this.heartbeats = heartbeats;
        this.ticker = ticker;
        this.lostAfter = lostAfter;
        this.maintenance = new MaintenanceWatch(calls, ticker, lostAfter);
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            led = false;
            return Progress.DONE;
        }
        if (!led) {
            heartbeats.forgetAll();
            seen.clear();
            led = true;
            published = false;
        }
        ClusterMap map = calls.map();
        heartbeats.follow(map);
        maintenance.follow(map);
        seen.keySet().retainAll(map.nodes().keySet());
        for (Node node : map.nodes().values()) {
            Node.State state = state(map, node);
            if (state != node.state()) {
                report(node, state);
                seen.computeIfPresent(node.id(), (id, before) -> new Seen(state, before.fromNanos()));
            }
        }
        if (!published && map.nodes().values().stream().anyMatch(node -> node.state() == Node.State.DOWN)) {
            publish();
        }
        return Progress.DONE;
    }

    /** The alarms of the gateways say when the data of a node that is down are rebuilt. */
    private void publish() throws MetadataUnavailableException, InterruptedException {
        try {
            // A cluster that waits for its migration must get no value of a later version.
            if (calls.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId()).version() < KnownVersions.SERVED) {
                return;
            }
            published = true;
            NamedValue.ofText(calls.systemGroup(), ValueNames.LOST_AFTER)
                    .update(_ -> Long.toString(lostAfter.toSeconds()));
        } catch (RefusedException e) {
            LOG.debug("the time until a node is lost cannot be stored", e);
        }
    }

    private Node.State state(ClusterMap map, Node node) {
        long now = ticker.nanos();
        Seen before = seen.get(node.id());
        boolean registered = before != null && before.state() != Node.State.UP && node.state() == Node.State.UP;
        long from = before == null || registered ? now : before.fromNanos();
        seen.put(node.id(), new Seen(node.state(), from));
        Optional<Long> heard = heartbeats.lastHeardNanos(node.id());
        long last = heard.isPresent() && heard.get() - from > 0 ? heard.get() : from;
        Duration silent = Duration.ofNanos(now - last);
        if (silent.compareTo(NodeLimits.DOWN_AFTER) < 0) {
            return heard.isPresent() && heard.get() == last ? Node.State.UP : node.state();
        }
        if (silent.compareTo(lostAfter) >= 0 && !maintenance.postponesLoss(map, node)) {
            return Node.State.LOST;
        }
        return node.state() == Node.State.UP ? Node.State.DOWN : node.state();
    }

    private void report(Node node, Node.State state)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        String what = node.role().word();
        if (state == Node.State.UP) {
            LOG.info("{} {} is back", what, node.label());
        } else {
            LOG.warn("{} {} is {}: no heartbeat", what, node.label(), state);
        }
        calls.submit(GroupId.SYSTEM, new SetNodeState(node.id(), state));
    }
}
