package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/**
 * Filters out Ratis messages that need no action. While a metaserver starts, leaders send entries to groups that it has not opened yet and simply retry,
 * but Ratis logs a stack trace each time. It also warns of every long pause on a busy machine, although a group logs the loss of its leader itself.
 */
public final class RatisLogFilter extends TurboFilter {
    private static final String RATIS = "org.apache.ratis.";
    private static final String LONG_SLEEP = "Unexpected long sleep";

    /** Follows each failed call to a member, whose cause Ratis reports every few seconds anyway. */
    private static final String RETRY = ": Follower failed (request=null";

    /** Ratis throws these failures to its caller as well, which reports them. */
    private static final List<String> FAILED_OPENING = List.of(": Failed to start", ": Failed groupAdd");

    private static final Set<String> NOT_OPEN_YET = Set.of(
            "org.apache.ratis.protocol.exceptions.ServerNotReadyException",
            "org.apache.ratis.protocol.exceptions.GroupMismatchException");

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        // Logback asks before it looks at the level, and Ratis has many debug statements on the path of each write.
        if (!level.isGreaterOrEqual(logger.getEffectiveLevel())
                || !logger.getName().startsWith(RATIS)) {
            return FilterReply.NEUTRAL;
        }
        if (format != null
                && (format.startsWith(LONG_SLEEP)
                        || format.contains(RETRY)
                        || FAILED_OPENING.stream().anyMatch(format::contains))) {
            return FilterReply.DENY;
        }
        Object last = thrown != null || parameters == null || parameters.length == 0
                ? thrown
                : parameters[parameters.length - 1];
        return last != null && NOT_OPEN_YET.contains(last.getClass().getName())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
