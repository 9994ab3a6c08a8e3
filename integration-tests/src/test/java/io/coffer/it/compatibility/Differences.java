package io.coffer.it.compatibility;

import static org.assertj.core.api.SoftAssertions.assertSoftly;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The list of the failures that the tests and scripts of an earlier release may have with this one. */
final class Differences {
    private static final String FILE = "integration-tests/src/test/compatibility/differences.txt";
    private static final Pattern LINE =
            Pattern.compile("(\\d\\S*) +(\\S+) \\| (.+) \\| (?:corrected result|closed hole): .+");

    private Differences() {}

    /** @param test a class and a method, or {@code clients} and the name of a job, joined by a dot */
    record Failure(String test, String message) {}

    private record Allowed(String release, String test, String text) {
        static Allowed parse(String line) {
            Matcher parts = LINE.matcher(line);
            if (!parts.matches()) {
                throw new AssertionError(FILE + " has a line that its heading does not describe: " + line);
            }
            return new Allowed(parts.group(1), parts.group(2), parts.group(3));
        }

        boolean covers(Failure failure) {
            return failure.test().equals(test) && failure.message().contains(text);
        }
    }

    /** @param ran the tests that have run; the list's lines for others are not judged */
    static void requireExactly(String release, List<String> ran, List<Failure> failures) throws IOException {
        List<Allowed> allowed = Files.readAllLines(Checkout.directory().resolve(FILE)).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .map(Allowed::parse)
                .filter(line -> line.release().equals(release) && ran.contains(line.test()))
                .toList();
        assertSoftly(softly -> {
            softly.assertThat(failures.stream()
                            .filter(failure -> allowed.stream().noneMatch(line -> line.covers(failure)))
                            .map(failure -> "\n" + failure.test() + ": " + failure.message()))
                    .as(
                            "the breaks of release %s. Fix them; only a corrected result or a closed hole may go into %s",
                            release, FILE)
                    .isEmpty();
            softly.assertThat(allowed.stream().filter(line -> failures.stream().noneMatch(line::covers)))
                    .as("the lines of %s that name no failure. Delete them", FILE)
                    .isEmpty();
        });
    }
}
