package io.coffer.deploy.observe;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.spi.FilterReply;
import org.jspecify.annotations.Nullable;
import org.slf4j.Marker;

/** Filters out the stack trace that a gRPC server logs for each answer whose caller has just closed the connection, as all do in a renewal. */
public final class ClosedStreamFilter extends TurboFilter {
    /** Ratis has a copy of the class under a longer name. */
    private static final String SERVER = "io.grpc.netty.NettyServerHandler";

    private static final String CLOSED = "Stream closed before write could take place";

    @Override
    public FilterReply decide(
            @Nullable Marker marker,
            Logger logger,
            Level level,
            @Nullable String format,
            Object @Nullable [] parameters,
            @Nullable Throwable thrown) {
        return thrown != null && logger.getName().endsWith(SERVER) && CLOSED.equals(thrown.getMessage())
                ? FilterReply.DENY
                : FilterReply.NEUTRAL;
    }
}
