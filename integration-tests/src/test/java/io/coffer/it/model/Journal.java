package io.coffer.it.model;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The record of a run: everything that was done, and the promises that were broken. Thread-safe. */
final class Journal {
    private static final int SHOWN_FINDINGS = 12;

    /** An action that was tried this often must have succeeded once. */
    private static final int ENOUGH_ATTEMPTS = 7;

    private static final Pattern WORK = Pattern.compile(
            "(?m)^coffer_((?:conversion|packing|rebalance|tier|rewrap|lifecycle)_(?:\\w+_bytes|seals|transitions))_total\\S* [1-9]");

    private final Path file;
    private final Set<String> work = new TreeSet<>();
    private final Map<String, Tally> tallies = new TreeMap<>();
    private final List<String> failures = new ArrayList<>();

    private record Tally(int succeeded, int tried) {
        Tally plus(Tally more) {
            return new Tally(succeeded + more.succeeded, tried + more.tried);
        }

        @Override
        public String toString() {
            return succeeded + "/" + tried;
        }
    }

    Journal(Path file) {
        this.file = file;
    }

    /** The line has the machine's time, as the logs of the processes do. */
    synchronized void note(String line) {
        try {
            Files.writeString(
                    file,
                    Instant.now().truncatedTo(ChronoUnit.MILLIS) + " " + line + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    synchronized void count(String action, boolean succeeded) {
        tallies.merge(action, new Tally(succeeded ? 1 : 0, 1), Tally::plus);
    }

    /** Notes the background work that the metrics of a process show. */
    synchronized void noteWork(String metrics) {
        WORK.matcher(metrics).results().forEach(counter -> work.add(counter.group(1)));
    }

    synchronized void found(Finding finding) {
        note("FAILURE " + finding);
        failures.add(finding.toString());
    }

    synchronized void requireNoFailure() {
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.size() + " findings\n"
                    + failures.stream().limit(SHOWN_FINDINGS).collect(Collectors.joining("\n")));
        }
    }

    /** Prints the sums of a complete run, and fails if it has left an action untested. */
    synchronized void end() {
        String sums = "Succeeded and tried: " + tallies + "\nBackground work: " + work;
        note(sums);
        System.out.println(sums);
        assertThat(tallies)
                .as("the actions")
                .allSatisfy((action, tally) -> assertThat(tally.succeeded > 0 || tally.tried < ENOUGH_ATTEMPTS)
                        .as("%s has succeeded once", action)
                        .isTrue());
        assertThat(work).as("the background work").contains("conversion_rewritten_bytes", "tier_written_bytes");
    }
}
