package io.coffer.common.backup.log;

import io.coffer.common.id.GroupId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The positions that metaservers have left when they stopped. They count only if each group's last leader has left one, because a command is
 * acknowledged by its leader: they then have every acknowledged command, and with it everything that the command depends on. Used by one thread.
 */
final class Stops {
    private final LogCut cut;
    private final Map<GroupId, Long> lastCommands = new HashMap<>();

    /** The groups in which a stop is ahead of the cut. */
    private final Map<GroupId, Ahead> ahead = new HashMap<>();

    private final Set<Place> leftByLeaders = new HashSet<>();

    /** The groups of the union whose highest position no leader has left. */
    private final Set<GroupId> incomplete;

    private record Place(GroupId group, long position) {}

    /** The highest figures of some stops. */
    private record Ahead(long position, long millis, int version) {
        Ahead max(Ahead other) {
            return new Ahead(
                    Math.max(position, other.position),
                    Math.max(millis, other.millis),
                    Math.max(version, other.version));
        }
    }

    /** @param cut the last one of the log */
    Stops(LogCut cut) {
        this.cut = cut;
        this.incomplete = new HashSet<>(cut.positions().groups());
    }

    void note(LogRun run) {
        if (!run.entries().isEmpty()) {
            lastCommands.merge(run.group(), run.entries().getLast().index(), Math::max);
            judge(run.group());
        }
    }

    void note(LogEnd end) {
        LogPositions positions = end.positions();
        LogCut own = end.cut();
        for (GroupId group : positions.groups()) {
            if (positions.get(group) > cut.positions().get(group)) {
                ahead.merge(group, new Ahead(positions.get(group), own.millis(), own.version()), Ahead::max);
                judge(group);
            }
        }
        for (GroupId group : end.led()) {
            leftByLeaders.add(new Place(group, positions.get(group)));
            judge(group);
        }
    }

    private void judge(GroupId group) {
        Ahead last = ahead.get(group);
        long position = last == null ? cut.positions().get(group) : last.position;
        if (isInUnion(group) && !leftByLeaders.contains(new Place(group, position))) {
            incomplete.add(group);
        } else {
            incomplete.remove(group);
        }
    }

    /** A group that has neither a cut nor a command may be the child of an undone split. */
    private boolean isInUnion(GroupId group) {
        return cut.positions().groups().contains(group)
                || (ahead.containsKey(group) && lastCommands.containsKey(group));
    }

    /** The highest positions, with the time of the last stop. */
    Optional<LogCut> unionIfComplete() {
        if (!incomplete.isEmpty()) {
            return Optional.empty();
        }
        Map<GroupId, Long> positions = new HashMap<>(cut.positions().indexes());
        Ahead latest = new Ahead(0, cut.millis(), cut.version());
        for (Map.Entry<GroupId, Ahead> last : ahead.entrySet()) {
            if (isInUnion(last.getKey())) {
                positions.put(last.getKey(), last.getValue().position);
                latest = latest.max(last.getValue());
            }
        }
        return Optional.of(new LogCut(latest.millis, latest.version, LogPositions.of(positions)));
    }

    boolean haveCommandsAfter(LogPositions positions) {
        return positions.isBehind(LogPositions.of(lastCommands));
    }
}
