package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** systemd finds nothing to complain about in the units. */
@Tag(Suite.RELEASE)
class SystemdUnitsIT {
    private static final Path SOURCES = Checkout.directory().resolve("deploy/src/main/package");
    private static final Path ANALYZE = Path.of("/usr/bin/systemd-analyze");

    /** Wrong usage; then those that no JVM ends with by itself: one that ran out of memory has to be started again. */
    private static final Pattern FINAL_CODES = Pattern.compile("2( (6[4-9]|[789][0-9]|10[0-9]|11[0-3]))*");

    /** The data drives of a host in the largest reference build of docs/deploy/sizing.md. */
    private static final int LARGEST_BUILD_DISKS = 36;

    @TempDir
    private Path temp;

    private static List<Path> units() throws IOException {
        try (Stream<Path> files = Files.list(SOURCES.resolve("systemd"))) {
            return files.sorted().toList();
        }
    }

    private static Stream<Path> unitsOfJvms() throws IOException {
        return units().stream().filter(unit -> !unit.getFileName().toString().matches("coffer-(address|mounts)[.].*"));
    }

    @ParameterizedTest
    @MethodSource("unitsOfJvms")
    void aServerThatRanOutOfMemoryIsStartedAgain(Path unit) throws Exception {
        assertThat(Files.readAllLines(unit))
                .contains("Restart=always")
                .filteredOn(line -> line.startsWith("RestartPreventExitStatus="))
                .singleElement()
                .satisfies(line ->
                        assertThat(line.substring(line.indexOf('=') + 1)).matches(FINAL_CODES));
    }

    @ParameterizedTest
    @MethodSource("unitsOfJvms")
    void anEarlyStopIsCleanCrashReportsAreKeptAndDisksAreWaitedFor(Path unit) throws Exception {
        String text = Files.readString(unit);
        assertThat(text.lines()).contains("SuccessExitStatus=143");
        // Only the servers of a store name a configuration file.
        Matcher configuration = Pattern.compile("--config /etc/coffer/(\\S+)").matcher(text);
        if (configuration.find()) {
            assertThat(text.lines())
                    .contains("WorkingDirectory=/var/lib/coffer", "StateDirectory=coffer", "StateDirectoryMode=0750");
            if (Files.readAllLines(SOURCES.resolve("conf").resolve(configuration.group(1))).stream()
                    .anyMatch(line -> line.matches("(disks|directories):.*"))) {
                assertThat(text.lines()
                                .filter(line -> line.startsWith("After="))
                                .flatMap(line -> Stream.of(line.split("[= ]"))))
                        .containsAll(IntStream.rangeClosed(1, LARGEST_BUILD_DISKS)
                                .mapToObj(number -> "disks-" + number + ".mount")
                                .toList());
            }
        }
    }

    /** The unit's command runs in a namespace with an empty /dev and a made-up list of drivers. No driver has the number 60. */
    @Test
    void theDeviceFileOfMegaRaidIsMadeForTheHardwareAgent() throws Exception {
        assumeTrue("root".equals(System.getProperty("user.name")), "device files need root");
        Matcher line = Pattern.compile("(?m)^ExecStartPre=-\\+(.*)")
                .matcher(Files.readString(SOURCES.resolve("systemd/coffer-hardware.service"))
                        .replace("\\\n", " "));
        assertThat(line.find()).isTrue();
        String script = """
                prepare() { %s; }
                mount -t tmpfs tmpfs /dev
                printf 'Character devices:\\n  1 mem\\n' > devices
                mount --bind devices /proc/devices
                prepare
                ls /dev
                echo ' 60 megaraid_sas_ioctl' >> devices
                prepare
                stat -c '%%n %%A %%t' /dev/*
                chmod 0 /dev/*
                prepare
                stat -c %%A /dev/*
                """.formatted(line.group(1).replace("$$", "$"));

        assertThat(Release.run(temp, Map.of(), "unshare", "--mount", "sh", "-ec", script)
                        .lines())
                .containsExactly("/dev/megaraid_sas_ioctl_node crw------- 3c", "crw-------");
    }

    @Test
    void systemdTakesTheUnits() throws Exception {
        boolean there = Files.isExecutable(ANALYZE);
        if (!there) {
            System.out.println("Skipped, because there is no " + ANALYZE);
        }
        assumeTrue(there, "systemd isn't installed");
        List<String> command = new ArrayList<>(List.of(ANALYZE.toString(), "verify"));
        for (Path unit : units()) {
            // The program that they start must be there: this one is.
            String text = Files.readString(unit)
                    .replace(
                            "ExecStart=/opt/coffer/bin/coffer",
                            "ExecStart=" + SOURCES.resolve("bin/coffer").toRealPath());
            command.add(
                    Files.writeString(temp.resolve(unit.getFileName()), text).toString());
        }
        assertThat(Release.run(temp, Map.of(), command.toArray(String[]::new)))
                .as("complaints of systemd")
                .isEmpty();
    }
}
