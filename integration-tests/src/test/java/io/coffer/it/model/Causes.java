package io.coffer.it.model;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Compares the causes in a report of health with its single alarms, and the phases of requests with their times. */
final class Causes {
    private Causes() {}

    static List<Finding> contradictions(JsonNode health) {
        List<JsonNode> alarms = health.path("alarms").valueStream().toList();
        List<JsonNode> causes = health.path("causes").valueStream().toList();
        List<JsonNode> all = Stream.concat(
                        causes.stream(), health.path("notices").valueStream())
                .toList();
        Stream<String> hidden = alarms.stream()
                .filter(alarm -> (text(alarm, "severity").equals("CRITICAL") ? causes : all)
                        .stream().noneMatch(cause -> explains(cause, alarm)))
                .map(alarm -> "no cause has the alarm " + alarm);
        Stream<String> invented = all.stream()
                .flatMap(cause -> cause.path("consequences").valueStream())
                .filter(consequence -> alarms.stream().noneMatch(alarm -> isSame(alarm, consequence)))
                .map(consequence -> "no alarm is the consequence " + consequence);
        Stream<String> baseless =
                causes.stream().filter(_ -> alarms.isEmpty()).map(cause -> "there is no alarm, but the cause " + cause);
        return Stream.concat(hidden, Stream.concat(invented, baseless))
                .map(problem -> Finding.of(Promise.ALARMS, problem + ", in " + health))
                .toList();
    }

    /** A few requests may have paused just before or after their phases. */
    static Optional<Finding> unexplainedTime(JsonNode requests) {
        List<JsonNode> unexplained = requests.valueStream()
                .filter(request -> {
                    double phases = request.path("timeSpent")
                            .valueStream()
                            .filter(JsonNode::isNumber)
                            .mapToDouble(JsonNode::asDouble)
                            .sum();
                    return Math.abs(phases - request.path("millis").asDouble()) > 5 + phases / 20;
                })
                .toList();
        return unexplained.size() > 2 + requests.size() / 4
                ? Optional.of(Finding.of(Promise.ALARMS, "the phases do not add up to the times of " + unexplained))
                : Optional.empty();
    }

    /** An alarm that names the fault itself is not among its consequences. */
    private static boolean explains(JsonNode cause, JsonNode alarm) {
        return text(cause, "id").equals(text(alarm, "cause"))
                && (text(cause, "kind").equals(text(alarm, "kind"))
                        || cause.path("consequences").valueStream().anyMatch(other -> isSame(alarm, other)));
    }

    private static boolean isSame(JsonNode alarm, JsonNode other) {
        return Stream.of("kind", "subject", "problem")
                .allMatch(field -> text(alarm, field).equals(text(other, field)));
    }

    private static String text(JsonNode document, String field) {
        return document.path(field).asString("");
    }
}
