package io.coffer.gateway.feature.inspect;

import io.coffer.common.id.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The logging and the inner state of this process. No text of it contains a secret. Thread-safe. */
public interface ProcessView {
    /** For a gateway without a process around it. */
    ProcessView NONE = new ProcessView() {
        @Override
        public String read(Part part) {
            return "";
        }

        @Override
        public List<ChangedLevel> levels() {
            return List.of();
        }

        @Override
        public List<ChangedLevel> setLevel(String logger, Level level, Duration duration) {
            throw new IllegalArgumentException("there is no logger '" + logger + "'");
        }

        @Override
        public List<ChangedLevel> resetLevel(String logger) {
            return List.of();
        }
    };

    /** The files of a node in a support bundle, the cheapest first. */
    enum Part {
        VERSION,
        SETTINGS,
        LOG,
        THREADS,
        METRICS
    }

    /** The levels that an operator may set. */
    enum Level {
        ERROR,
        WARN,
        INFO,
        DEBUG
    }

    /** A level that applies until a time, after which the configured one returns. */
    record ChangedLevel(String logger, Level level, long untilMillis) {
        public ChangedLevel {
            Objects.requireNonNull(logger);
            Objects.requireNonNull(level);
        }
    }

    /**
     * The use of the processors during one second, as shares from 0 to 1.
     *
     * @param machine equal for all processes that run on one kernel
     * @param process equal for all nodes of one process
     * @param busy the share that all programs together have used
     * @param own the share that this process has used
     */
    record ProcessorUse(String machine, String process, double busy, double own) {
        public static final ProcessorUse UNKNOWN = new ProcessorUse("", "", 0, 0);
    }

    String read(Part part);

    /** Blocks while it measures. */
    default ProcessorUse measureProcessors() {
        return ProcessorUse.UNKNOWN;
    }

    /** The metrics of another node; empty unless it runs in this process. */
    default Optional<Supplier<String>> neighbour(NodeId node) {
        return Optional.empty();
    }

    List<ChangedLevel> levels();

    /**
     * Returns the changes, with the full names of their loggers.
     *
     * @param logger a full name, or one that is abbreviated as in the log
     * @throws IllegalArgumentException with a message for the operator, if nothing was changed
     */
    List<ChangedLevel> setLevel(String logger, Level level, Duration duration);

    /**
     * Ends changes early, and returns them.
     *
     * @param logger empty for all
     * @throws IllegalArgumentException if there is no such logger
     */
    List<ChangedLevel> resetLevel(String logger);
}
