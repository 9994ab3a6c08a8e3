package io.coffer.metaserver.query;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The cluster versions that the programs of the nodes know, according to their last heartbeats. They are kept only in memory. Only the leader
 * of the system group hears them, so a report that is older than a few heartbeats does not count. Thread-safe.
 */
public final class NodeVersions {
    private static final Duration FRESH = Duration.ofSeconds(5);

    /** As many as a cluster may have, and some that aren't on its map. */
    private static final int MAX_NODES = 10_000;

    /** Where nobody hears the nodes, and there is none to count. */
    public static final NodeVersions NONE = new NodeVersions(Ticker.SYSTEM, null);

    private final Ticker ticker;
    private final @Nullable NodeId self;
    private final Map<NodeId, Heard> heard = new ConcurrentHashMap<>();

    private record Heard(KnownVersions versions, long atNanos) {}

    /** @param self this server's node, which needn't tell; null if it is none */
    public NodeVersions(Ticker ticker, @Nullable NodeId self) {
        this.ticker = ticker;
        this.self = self;
    }

    public void heard(NodeId node, KnownVersions versions) {
        if (heard.size() >= MAX_NODES) {
            heard.values().removeIf(this::isOld);
        }
        if (heard.size() < MAX_NODES) {
            heard.put(node, new Heard(versions, ticker.nanos()));
        }
    }

    private boolean isOld(Heard one) {
        return ticker.nanos() - one.atNanos() > FRESH.toNanos();
    }

    /** Those of the nodes that were heard lately, and of this one. */
    public Map<NodeId, KnownVersions> current() {
        Map<NodeId, KnownVersions> current = new HashMap<>();
        if (self != null) {
            current.put(self, KnownVersions.OWN);
        }
        heard.forEach((node, one) -> {
            if (!isOld(one)) {
                current.put(node, one.versions());
            }
        });
        return current;
    }
}
