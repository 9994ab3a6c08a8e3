package io.coffer.deploy.observe;

import io.coffer.common.id.NodeId;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.feature.inspect.ProcessView;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The view of this process that operators get. It never shows the environment or the arguments, which may hold secrets. Thread-safe. */
public final class OwnProcess implements ProcessView {
    private static final int MAX_FRAMES = 64;
    private static final int MAX_THREAD_NAME = 200;

    private final Record configuration;
    private final Metrics metrics;

    public OwnProcess(Record configuration, Metrics metrics) {
        this.configuration = configuration;
        this.metrics = metrics;
    }

    @Override
    public String read(Part part) {
        return switch (part) {
            case VERSION -> version();
            case SETTINGS -> ShownSettings.of(configuration);
            case LOG -> RecentLog.PROCESS.text();
            case THREADS -> threads();
            case METRICS -> metrics.scrape();
        };
    }

    @Override
    public Optional<Supplier<String>> neighbour(NodeId node) {
        return metrics.neighbour(node).map(other -> other::scrape);
    }

    @Override
    public ProcessorUse measureProcessors() {
        return ProcessorMeter.measure();
    }

    private static String version() {
        Runtime runtime = Runtime.getRuntime();
        return String.join(
                "\n",
                "coffer: " + ProgramVersion.text(),
                "java: " + Runtime.version() + " of " + System.getProperty("java.vendor"),
                "system: %s %s on %s"
                        .formatted(
                                System.getProperty("os.name"),
                                System.getProperty("os.version"),
                                System.getProperty("os.arch")),
                "processors: " + runtime.availableProcessors(),
                "heap limit: " + (runtime.maxMemory() >> 20) + " MiB",
                "process: " + ProcessHandle.current().pid(),
                "started: "
                        + Instant.ofEpochMilli(
                                ManagementFactory.getRuntimeMXBean().getStartTime()),
                "clock: " + Instant.now(),
                "");
    }

    /** The platform threads. The JVM lists virtual threads only into a file, which a full or hanging disk would prevent. */
    private static String threads() {
        StringBuilder text = new StringBuilder();
        for (ThreadInfo thread : ManagementFactory.getThreadMXBean().dumpAllThreads(false, false, MAX_FRAMES)) {
            text.append("\"%s\" #%d %s"
                    .formatted(
                            Redaction.forLog(thread.getThreadName(), MAX_THREAD_NAME),
                            thread.getThreadId(),
                            thread.getThreadState()));
            if (thread.getLockName() != null) {
                text.append(" on ").append(thread.getLockName());
            }
            if (thread.getLockOwnerId() >= 0) {
                text.append(" held by #").append(thread.getLockOwnerId());
            }
            for (StackTraceElement frame : thread.getStackTrace()) {
                text.append("\n    at ").append(frame);
            }
            text.append("\n\n");
        }
        return text.toString();
    }

    @Override
    public List<ChangedLevel> levels() {
        return LogLevels.PROCESS.list();
    }

    @Override
    public List<ChangedLevel> setLevel(String logger, Level level, Duration duration) {
        return LogLevels.PROCESS.set(logger, level, duration);
    }

    @Override
    public List<ChangedLevel> resetLevel(String logger) {
        return LogLevels.PROCESS.reset(logger);
    }
}
