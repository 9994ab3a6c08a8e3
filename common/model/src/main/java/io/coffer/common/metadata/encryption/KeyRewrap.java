package io.coffer.common.metadata.encryption;

import io.coffer.proto.metadata.KeyMessages;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The progress of rewrapping the data keys that earlier versions of a master key have wrapped.
 *
 * @param below the first version whose data keys stay as they are
 * @param reason the reason why it has stopped or makes no progress; otherwise empty
 * @param changedMillis the time of the last update
 * @param renewed the total number of rewrapped seals
 * @param groups the progress in each metadata group, in ascending order
 * @param driver the process that runs the rewrap; null until one has begun
 * @param beats the driver's heartbeat counter; the driver is alive as long as it rises
 */
public record KeyRewrap(
        UUID key,
        int below,
        State state,
        String reason,
        long begunMillis,
        long changedMillis,
        long renewed,
        List<GroupRewrap> groups,
        @Nullable UUID driver,
        long beats) {
    public KeyRewrap {
        groups = List.copyOf(groups);
    }

    public static KeyRewrap begun(UUID key, int below, long nowMillis) {
        return new KeyRewrap(key, below, State.RUNNING, "", nowMillis, nowMillis, 0, List.of(), null, 0);
    }

    /** Whether the rewrap is running. */
    public enum State {
        RUNNING,
        DONE,
        /** The rewrap cannot continue until an operator acts. */
        STOPPED;

        KeyMessages.RewrapState toMessage() {
            return KeyMessages.RewrapState.valueOf(name());
        }

        static State fromMessage(KeyMessages.RewrapState m) {
            return valueOf(m.name());
        }
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    public KeyRewrap with(State now, String why) {
        return new KeyRewrap(key, below, now, why, begunMillis, changedMillis, renewed, groups, driver, beats);
    }

    public KeyRewrap withGroups(List<GroupRewrap> now) {
        return new KeyRewrap(key, below, state, reason, begunMillis, changedMillis, renewed, now, driver, beats);
    }

    /** The same rewrap in less space: the first finished group has the figures of all finished ones. */
    public KeyRewrap folded() {
        long scanned = groups.stream()
                .filter(GroupRewrap::clean)
                .mapToLong(GroupRewrap::scanned)
                .sum();
        long rows = groups.stream()
                .filter(GroupRewrap::clean)
                .mapToLong(GroupRewrap::rows)
                .sum();
        List<GroupRewrap> folded = new ArrayList<>();
        for (GroupRewrap group : groups) {
            folded.add(group.clean() ? group.cleanedWith(scanned, rows) : group);
            if (group.clean()) {
                scanned = 0;
                rows = 0;
            }
        }
        return withGroups(folded);
    }

    public KeyRewrap plusRenewed(long more) {
        return new KeyRewrap(
                key, below, state, reason, begunMillis, changedMillis, renewed + more, groups, driver, beats);
    }

    public KeyRewrap beat(UUID who, long nowMillis) {
        return new KeyRewrap(key, below, state, reason, begunMillis, nowMillis, renewed, groups, who, beats + 1);
    }
}
