package io.coffer.deploy.observe;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.classic.spi.StackTraceElementProxy;
import ch.qos.logback.core.ConsoleAppender;
import io.coffer.common.concurrent.ElasticPool;
import io.coffer.common.concurrent.NamedThreads;
import io.coffer.common.io.SharedThreads;
import io.coffer.gateway.core.audit.Destination;
import io.coffer.gateway.core.audit.Redaction;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Writes the process's log. Messages and exceptions of any origin may hold a client's text, such as the key of an object, so all of them
 * are truncated, stripped of anything that resembles a credential, and have their control characters escaped. The output may be a file on a
 * drive that hangs, so a platform thread writes for the {@linkplain SharedThreads shared threads}.
 */
public final class SafeConsole extends ConsoleAppender<ILoggingEvent> {
    private static final int MAX_CHARS = 8192;

    /** The priority of the event that this thread is writing. */
    private static final ScopedValue<Integer> PRIORITY = ScopedValue.newInstance();

    private static final int MAX_WAITING_LINES = 500;
    private static final Duration PATIENCE = Duration.ofMillis(200);

    private final ElasticPool writer =
            new ElasticPool(new NamedThreads("log"), 1, MAX_WAITING_LINES, Duration.ofSeconds(10));
    private final LongAdder dropped = new LongAdder();
    private volatile Future<?> overdue = CompletableFuture.completedFuture(null);

    @Override
    public void setOutputStream(OutputStream target) {
        super.setOutputStream(RecentLog.PROCESS.tee(Journal.HAS_STANDARD_ERROR ? withPriorities(target) : target));
    }

    /** Each write is one whole event. */
    static OutputStream withPriorities(OutputStream target) {
        return new FilterOutputStream(target) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                out.write(Journal.marked(
                        PRIORITY.orElse(Journal.ERROR), Arrays.copyOfRange(bytes, offset, offset + length)));
            }
        };
    }

    @Override
    protected void append(ILoggingEvent event) {
        if (Destination.UNDELIVERED.equals(event.getMessage())) {
            // An audit record is safe already. It must stay whole, and is never dropped.
            event.prepareForDeferredProcessing();
            SharedThreads.avoid(() -> {
                write(event);
                return event;
            });
        } else if (SharedThreads.isCurrent()) {
            handOver(safe(event));
        } else {
            write(safe(event));
        }
    }

    private void write(ILoggingEvent event) {
        ScopedValue.where(PRIORITY, Journal.priority(event.getLevel())).run(() -> super.append(event));
    }

    /**
     * Passes an event to the writing thread. The caller waits for its line, which may be the last of the process, but
     * not for an output that has stalled.
     */
    private void handOver(ILoggingEvent event) {
        event.prepareForDeferredProcessing();
        try {
            Future<?> line = writer.submit(() -> {
                write(event);
                reportDropped();
            });
            if (overdue.isDone() && !endsInTime(line)) {
                overdue = line;
            }
        } catch (RejectedExecutionException e) {
            dropped.increment();
        }
    }

    private static boolean endsInTime(Future<?> line) {
        try {
            line.get(PATIENCE.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            // The appender reports its own failures.
        }
        return line.isDone();
    }

    private void reportDropped() {
        long lines = dropped.sumThenReset();
        if (lines > 0) {
            LoggerFactory.getLogger(SafeConsole.class)
                    .warn("{} lines of the log were dropped, because its output did not take them", lines);
        }
    }

    static ILoggingEvent safe(ILoggingEvent event) {
        String message = text(event.getFormattedMessage());
        IThrowableProxy thrown = Thrown.of(event.getThrowableProxy());
        LoggingEvent copy = new LoggingEvent() {
            @Override
            public @Nullable String getFormattedMessage() {
                return message;
            }

            @Override
            public @Nullable IThrowableProxy getThrowableProxy() {
                return thrown;
            }
        };
        copy.setInstant(event.getInstant());
        copy.setLevel(event.getLevel());
        copy.setLoggerName(event.getLoggerName());
        copy.setThreadName(event.getThreadName());
        copy.setMDCPropertyMap(event.getMDCPropertyMap());
        copy.setKeyValuePairs(event.getKeyValuePairs());
        copy.setMessage(text(event.getMessage()));
        Object[] arguments = event.getArgumentArray();
        if (arguments != null) {
            copy.setArgumentArray(Arrays.stream(arguments)
                    .map(argument -> text(String.valueOf(argument)))
                    .toArray());
        }
        return copy;
    }

    private static @Nullable String text(@Nullable String text) {
        return text == null ? null : Redaction.forLog(text, MAX_CHARS);
    }

    private record Thrown(IThrowableProxy raw) implements IThrowableProxy {
        static @Nullable IThrowableProxy of(@Nullable IThrowableProxy raw) {
            return raw == null ? null : new Thrown(raw);
        }

        @Override
        public @Nullable String getMessage() {
            return text(raw.getMessage());
        }

        @Override
        public String getClassName() {
            return raw.getClassName();
        }

        @Override
        public StackTraceElementProxy[] getStackTraceElementProxyArray() {
            return raw.getStackTraceElementProxyArray();
        }

        @Override
        public int getCommonFrames() {
            return raw.getCommonFrames();
        }

        @Override
        public @Nullable IThrowableProxy getCause() {
            return of(raw.getCause());
        }

        @Override
        public IThrowableProxy[] getSuppressed() {
            return Arrays.stream(raw.getSuppressed()).map(Thrown::new).toArray(IThrowableProxy[]::new);
        }

        @Override
        public boolean isCyclic() {
            return raw.isCyclic();
        }
    }
}
