package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.rules.Checkout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** systemd finds nothing to complain about in the units. */
@Tag(Suite.RELEASE)
class SystemdUnitsIT {
    private static final Path ANALYZE = Path.of("/usr/bin/systemd-analyze");

    /** Wrong usage; then those that no JVM ends with by itself: one that ran out of memory has to be started again. */
    private static final Pattern FINAL_CODES = Pattern.compile("2( (6[4-9]|[789][0-9]|10[0-9]|11[0-3]))*");

    @TempDir
    private Path temp;

    @Test
    void aServerThatRanOutOfMemoryIsStartedAgain() throws Exception {
        Path units = Checkout.directory().resolve("deploy/src/main/package/systemd");
        try (Stream<Path> files = Files.list(units)) {
            for (Path unit : files.toList()) {
                assertThat(Files.readAllLines(unit))
                        .as("lines of %s", unit.getFileName())
                        .contains("Restart=always")
                        .filteredOn(line -> line.startsWith("RestartPreventExitStatus="))
                        .singleElement()
                        .satisfies(line -> assertThat(line.substring(line.indexOf('=') + 1))
                                .matches(FINAL_CODES));
            }
        }
    }

    @Test
    void anEarlyStopIsCleanCrashReportsAreKeptAndDisksAreWaitedFor() throws Exception {
        Path units = Checkout.directory().resolve("deploy/src/main/package/systemd");
        for (String role : List.of("server", "node", "gateway", "metaserver", "dataserver")) {
            assertThat(Files.readAllLines(units.resolve("coffer-" + role + ".service")))
                    .contains(
                            "SuccessExitStatus=143",
                            "WorkingDirectory=/var/lib/coffer",
                            "StateDirectory=coffer",
                            "StateDirectoryMode=0750");
        }
        for (String role : List.of("server", "node", "dataserver")) {
            assertThat(units.resolve("coffer-" + role + ".service")).content().contains("\nAfter=disks-1.mount ");
        }
    }

    @Test
    void systemdTakesTheUnits() throws Exception {
        boolean there = Files.isExecutable(ANALYZE);
        if (!there) {
            System.out.println("Skipped, because there is no " + ANALYZE);
        }
        assumeTrue(there, "systemd isn't installed");
        Path sources = Checkout.directory().resolve("deploy/src/main/package");
        List<String> command = new ArrayList<>(List.of(ANALYZE.toString(), "verify"));
        try (Stream<Path> units = Files.list(sources.resolve("systemd"))) {
            for (Path unit : units.toList()) {
                // The program that they start must be there: this one is.
                String text = Files.readString(unit)
                        .replace(
                                "ExecStart=/opt/coffer/bin/coffer",
                                "ExecStart=" + sources.resolve("bin/coffer").toRealPath());
                command.add(Files.writeString(temp.resolve(unit.getFileName()), text)
                        .toString());
            }
        }
        assertThat(command).hasSize(2 + 7);
        assertThat(Release.run(temp, Map.of(), command.toArray(String[]::new)))
                .as("complaints of systemd")
                .isEmpty();
    }
}
