package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;

/**
 * Ends a server that has run out of direct memory, as {@code -XX:+ExitOnOutOfMemoryError} ends one that has run out of heap.
 *
 * <p>That flag does not see an {@link OutOfMemoryError} that Java code throws. A handler of uncaught exceptions is not enough either, because
 * Netty, gRPC and Ratis catch everything, log it and go on. So this class looks at what is logged, at every level, whether that level is
 * switched on or not.
 */
final class OutOfMemoryExit extends TurboFilter {
    /** The status with which the JVM's own flag ends the process. */
    private static final int EXIT_CODE = 3;

    /** The limit of causes that are examined, because a chain of causes can be cyclic. */
    private static final int MAX_CAUSES = 16;

    private OutOfMemoryExit() {}

    static void install() {
        OutOfMemoryExit filter = new OutOfMemoryExit();
        filter.start();
        ((LoggerContext) LoggerFactory.getILoggerFactory()).getTurboFilterList().addFirst(filter);
    }

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        Throwable cause = thrown;
        if (cause == null
                && parameters != null
                && parameters.length > 0
                && parameters[parameters.length - 1] instanceof Throwable last) {
            cause = last;
        }
        for (int depth = 0; cause != null && depth < MAX_CAUSES; depth++) {
            if (cause instanceof OutOfMemoryError) {
                exit(cause);
            }
            cause = cause.getCause();
        }
        return FilterReply.NEUTRAL;
    }

    /** Skips the orderly stop, which needs memory. Everything that was acknowledged is durable. */
    private static void exit(Throwable error) {
        try {
            LoggerFactory.getLogger(OutOfMemoryExit.class)
                    .error("this process ends because it is out of memory: {}", error.getMessage());
        } finally {
            Runtime.getRuntime().halt(EXIT_CODE);
        }
    }
}
