package io.coffer.gateway.feature.health;

import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of {@code /metrics} for a gateway that lets everybody read it. It has no series that names a customer. */
public final class PublicMetrics {
    private static final String WITHHELD =
            "# The metrics of quotas, rate limits and buckets are withheld, because they name customers."
                    + " List your monitoring hosts in the setting admin.console.metrics-from of every gateway.\n";

    private static final Predicate<String> NAMES_CUSTOMER =
            Pattern.compile("^(# \\w+ )?coffer_(quota|rate|bucket)_").asPredicate();

    private PublicMetrics() {}

    /** @param all in Prometheus' text format */
    public static String of(String all) {
        return all.lines().noneMatch(NAMES_CUSTOMER)
                ? all
                : all.lines()
                        .filter(NAMES_CUSTOMER.negate())
                        .map(line -> line + '\n')
                        .collect(Collectors.joining("", WITHHELD, ""));
    }
}
