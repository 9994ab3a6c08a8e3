package io.coffer.deploy.cli.admin.usage;

import io.coffer.common.unit.LimitText;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** The parts that the commands for quotas and for rate limits share. */
abstract class LimitsNoun extends Noun {
    /**
     * An option that sets a limit.
     *
     * @param field its name in the admin API
     * @param value as it was typed; null if the option was not given
     */
    record Limit(String option, String field, @Nullable String value, ToLongFunction<String> parser) {}

    /** Changes the given limits in one request, so that a concurrent change of the others is kept. */
    final int change(String noun, String[] path, Limit... limits) throws AdminFailure {
        Map<String, Object> patch = new LinkedHashMap<>();
        for (Limit limit : limits) {
            String value = limit.value();
            if (value == null) {
                continue;
            }
            try {
                long amount = LimitText.orNone(value, limit.parser());
                if (amount == LimitText.NONE) {
                    patch.merge("unset", limit.field(), (earlier, field) -> earlier + "," + field);
                } else {
                    patch.put(limit.field(), amount);
                }
            } catch (IllegalArgumentException e) {
                throw misuse(limit.option() + ": " + e.getMessage());
            }
        }
        if (patch.isEmpty()) {
            throw misuse("Give at least one of "
                    + Stream.of(limits).map(Limit::option).collect(Collectors.joining(", ")));
        }
        try (AdminClient client = admin.client()) {
            return print(noun, client.send("PATCH", patch, path));
        }
    }

    final int showLimits(String noun, String[] path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return print(noun, client.ask("GET", Map.of(), path));
        }
    }

    final int removeLimits(String noun, String[] path) throws AdminFailure {
        return removeFrom(
                path,
                "it had no " + noun + " of its own, so nothing has changed. That of another level may still apply",
                path);
    }

    private int print(String noun, @Nullable JsonNode limits) {
        if (limits == null) {
            admin.print(
                    admin.printsJson()
                            ? "null"
                            : "It has no " + noun + " of its own. That of another level may still apply.");
        } else {
            admin.print(limits);
        }
        return 0;
    }
}
