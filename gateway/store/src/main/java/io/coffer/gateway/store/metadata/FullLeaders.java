package io.coffer.gateway.store.metadata;

import io.coffer.common.id.GroupId;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tells a leader whose disk has just filled up from a group that stays full. The former hands its group to a member with room within about two seconds, so
 * requests wait for that. The latter refuses at once. Thread-safe.
 */
final class FullLeaders {
    private static final long HAND_OVER_NANOS = Duration.ofSeconds(4).toNanos();

    /** A refusal after so long a time without any begins a new shortage. */
    private static final long PAUSE_NANOS = Duration.ofMinutes(1).toNanos();

    private final Map<GroupId, Shortage> shortages = new ConcurrentHashMap<>();

    private record Shortage(long firstNanos, long lastNanos) {}

    /** Notes that a group has refused a command for lack of space, and returns whether another leader may take it soon. */
    boolean mayHandOver(GroupId group, long nowNanos) {
        Shortage shortage = shortages.merge(
                group,
                new Shortage(nowNanos, nowNanos),
                (old, fresh) ->
                        nowNanos - old.lastNanos() > PAUSE_NANOS ? fresh : new Shortage(old.firstNanos(), nowNanos));
        return nowNanos - shortage.firstNanos() < HAND_OVER_NANOS;
    }
}
