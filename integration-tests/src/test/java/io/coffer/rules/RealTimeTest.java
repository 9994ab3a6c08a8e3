package io.coffer.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keeps the commonest assertions on the speed of the machine out of the tests. */
final class RealTimeTest {
    private static final String CLOCK = "(System\\.nanoTime|System\\.currentTimeMillis|CpuTime)\\(\\)";
    private static final String SHORT =
            "(Duration\\.ofMillis\\(|Duration\\.ofSeconds\\(\\d\\)|\\d, TimeUnit\\.SECONDS|[\\d_]+, TimeUnit\\.MILLI)";

    /** An upper bound on a difference of clock readings, or a limit of less than ten seconds on a wait. */
    private static final Pattern SPEED_CLAIM =
            Pattern.compile("assertThat\\([^;]*" + CLOCK + "\\s*-[^;]*\\.is(LessThan|Between)"
                    + "|(atMost|succeedsWithin|failsWithin|assertTimeout\\w*)\\(\\s*" + SHORT);

    private final Checkout checkout = Checkout.here();

    @Test
    void noAssertionDependsOnTheSpeedOfTheMachine() {
        List<String> found = new ArrayList<>();
        for (Path test :
                checkout.files(name -> name.matches(".*/src/test/.*\\.java") && !name.endsWith("/RealTimeTest.java"))) {
            SPEED_CLAIM
                    .matcher(Checkout.read(test))
                    .results()
                    .forEach(claim -> found.add(checkout.name(test) + ": " + claim.group()));
        }
        assertThat(found)
                .as("bounds on real time: see docs/internals/testing.md#time-in-tests")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "assertThat(Duration.ofNanos(System.nanoTime() - start))\n.isLessThan(limit);",
                "await().atMost(Duration.ofSeconds(2)).until(group::leads);",
                "await().atMost(500, TimeUnit.MILLISECONDS).until(group::leads);",
                "assertTimeoutPreemptively(Duration.ofMillis(100), work);"
            })
    void theRuleFinds(String statement) {
        assertThat(statement).containsPattern(SPEED_CLAIM);
    }
}
