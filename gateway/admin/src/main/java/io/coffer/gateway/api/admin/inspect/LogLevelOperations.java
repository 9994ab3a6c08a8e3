package io.coffer.gateway.api.admin.inspect;

import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.feature.inspect.ProcessView;
import io.coffer.gateway.feature.inspect.Processes;
import io.coffer.gateway.store.peer.Omission;
import io.coffer.gateway.store.peer.Peers;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Lists, changes and resets the log levels of running processes. Thread-safe. */
public final class LogLevelOperations {
    private static final Duration DEFAULT_DURATION = Duration.ofMinutes(15);
    private static final Duration MAX_DURATION = Duration.ofDays(1);
    private static final int MAX_LOGGER = 200;

    private final Processes processes;

    LogLevelOperations(Processes processes) {
        this.processes = processes;
    }

    public record LogLevel(
            String node,
            String logger,
            ProcessView.Level level,
            @Meaning("When the configured level returns.") String until) {}

    public record LogLevelList(
            List<LogLevel> items,
            @Meaning("The nodes that have not answered.") List<Omission> omissions) {}

    LogLevelList list(AdminRequest request) throws AdminException {
        return result(processes.levels(processes.all()));
    }

    LogLevelList set(AdminRequest request) throws AdminException {
        String given = request.required("level").strip();
        ProcessView.Level level = Arrays.stream(ProcessView.Level.values())
                .filter(known -> known.name().equalsIgnoreCase(given))
                .findFirst()
                .orElseThrow(() -> AdminException.invalid("'level' must be one of error, warn, info, debug"));
        Duration duration = Times.duration("duration", request.optional("duration"), DEFAULT_DURATION);
        if (!duration.isPositive() || duration.compareTo(MAX_DURATION) > 0) {
            throw AdminException.invalid("'duration' must be positive and at most 1d");
        }
        String logger = logger(request.optional("logger"));
        return result(processes.setLevel(
                NodeChoice.of(processes, request.optional("node")),
                logger.isEmpty() ? "io.coffer" : logger,
                level,
                duration));
    }

    LogLevelList reset(AdminRequest request) throws AdminException {
        return result(processes.resetLevel(
                NodeChoice.of(processes, request.parameter("node")), logger(request.parameter("logger"))));
    }

    private static String logger(String given) throws AdminException {
        if (given.length() > MAX_LOGGER) {
            throw AdminException.invalid("'logger' has at most " + MAX_LOGGER + " characters");
        }
        return given.strip();
    }

    /** An abbreviated name is known only to the nodes that use the logger, so the request fails only if all of them refuse. */
    private static LogLevelList result(Peers.Answers<Processes.Levels> answers) throws AdminException {
        List<Processes.Levels> given = List.copyOf(answers.given().values());
        if (!given.isEmpty() && given.stream().noneMatch(one -> one.refusal().isEmpty())) {
            throw AdminException.invalid(given.getFirst().refusal());
        }
        return new LogLevelList(
                answers.given().entrySet().stream()
                        .flatMap(node -> node.getValue().levels().stream()
                                .map(one -> new LogLevel(
                                        node.getKey().name(),
                                        one.logger(),
                                        one.level(),
                                        Times.text(one.untilMillis()))))
                        .sorted(Comparator.comparing(LogLevel::node).thenComparing(LogLevel::logger))
                        .toList(),
                answers.omissions());
    }
}
