package io.coffer.common.backup.log;

import io.coffer.common.id.GroupId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The positions that metaservers have left when they stopped. They count only if each group's last leader has left one, because a command is
 * acknowledged by its leader: they then have every acknowledged command, and with it everything that the command depends on. Used by one thread.
 */
final class Stops {
    private final LogCut cut;
    private final List<LogEnd> ends = new ArrayList<>();
    private final Map<GroupId, Long> lastCommands = new HashMap<>();

    /** @param cut the last one of the log */
    Stops(LogCut cut) {
        this.cut = cut;
    }

    void note(LogRun run) {
        if (!run.entries().isEmpty()) {
            lastCommands.merge(run.group(), run.entries().getLast().index(), Math::max);
        }
    }

    void note(LogEnd end) {
        ends.add(end);
    }

    /** The highest positions, with the time of the last stop. A group that has neither a cut nor a command may be the child of an undone split. */
    Optional<LogCut> unionIfComplete() {
        Map<GroupId, Long> positions = new HashMap<>(cut.positions().indexes());
        long millis = cut.millis();
        int version = cut.version();
        for (LogEnd end : ends) {
            for (GroupId group : end.positions().groups()) {
                if ((positions.containsKey(group) || lastCommands.containsKey(group))
                        && end.positions().get(group) > cut.positions().get(group)) {
                    positions.merge(group, end.positions().get(group), Math::max);
                    millis = Math.max(millis, end.cut().millis());
                    version = Math.max(version, end.cut().version());
                }
            }
        }
        return positions.entrySet().stream().allMatch(last -> isLeftByLeader(last.getKey(), last.getValue()))
                ? Optional.of(new LogCut(millis, version, LogPositions.of(positions)))
                : Optional.empty();
    }

    private boolean isLeftByLeader(GroupId group, long position) {
        return ends.stream()
                .anyMatch(end -> end.led().contains(group) && end.positions().get(group) == position);
    }

    boolean haveCommandsAfter(LogPositions positions) {
        return positions.isBehind(LogPositions.of(lastCommands));
    }
}
