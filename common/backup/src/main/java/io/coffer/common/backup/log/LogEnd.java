package io.coffer.common.backup.log;

import io.coffer.common.id.GroupId;
import io.coffer.proto.backup.LogMessages;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A record that states the positions which the runs before it have reached.
 *
 * @param cut in the log, that of the whole cluster. In a stop, the positions of one metaserver
 * @param origin in the log, the {@linkplain LogPositions#sum sum} of the positions from which it has no gap
 * @param led in a stop, the groups that the metaserver led in the term of their last entry
 */
public record LogEnd(LogCut cut, long origin, Set<GroupId> led) {
    public LogEnd {
        led = Set.copyOf(led);
    }

    public static LogEnd ofCut(LogCut cut, long origin) {
        return new LogEnd(cut, origin, Set.of());
    }

    public static LogEnd ofStop(LogCut positions, Set<GroupId> led) {
        return new LogEnd(positions, 0, led);
    }

    public LogPositions positions() {
        return cut.positions();
    }

    LogMessages.LogEnd toMessage() {
        return LogMessages.LogEnd.newBuilder()
                .setTimeMillis(cut.millis())
                .setClusterVersion(cut.version())
                .addAllGroups(positions().toMessages())
                .setOrigin(origin)
                .addAllLed(led.stream().map(GroupId::value).sorted().toList())
                .build();
    }

    static LogEnd fromMessage(LogMessages.LogEnd end) {
        return new LogEnd(
                new LogCut(
                        end.getTimeMillis(), end.getClusterVersion(), LogPositions.fromMessages(end.getGroupsList())),
                end.getOrigin(),
                end.getLedList().stream().map(GroupId::new).collect(Collectors.toSet()));
    }
}
