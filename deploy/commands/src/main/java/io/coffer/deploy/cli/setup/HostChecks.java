package io.coffer.deploy.cli.setup;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.Ports;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The checks that need no cluster: the clock's source, the host's limits and its ports. */
final class HostChecks {
    private static final DataSize MIN_MEMORY = DataSize.ofGiB(2);
    private static final DataSize MIN_METADATA_SPACE = DataSize.ofGiB(10);
    private static final long MIN_OPEN_FILES = 65_536;

    private HostChecks() {}

    static void clock(Machine machine, Dialogue dialogue) throws InterruptedException {
        String shown = "it shows " + machine.clock().now().truncatedTo(ChronoUnit.SECONDS);
        Programs.Result result =
                machine.programs().attempt(List.of("timedatectl", "show", "--property=NTPSynchronized", "--value"));
        if (result.output().strip().equals("yes")) {
            dialogue.passed("clock", shown + ", and is synchronised");
        } else {
            dialogue.warn("clock", shown + ", and is not known to be synchronised: run chrony or systemd-timesyncd");
        }
    }

    static void limits(Machine machine, Path state, Dialogue dialogue) throws IOException {
        DataSize memory = DataSize.ofKiB(number(machine.read("/proc/meminfo"), "MemTotal:\\s*"));
        long files = number(machine.read("/proc/sys/fs/nr_open"), "");
        Path existing = state;
        while (Files.notExists(existing) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        DataSize space = DataSize.ofBytes(existing.toFile().getUsableSpace());
        List<String> warnings = new ArrayList<>();
        if (memory.compareTo(MIN_MEMORY) < 0) {
            warnings.add("the host has " + memory.rounded() + " of memory, and should have " + MIN_MEMORY);
        }
        if (files < MIN_OPEN_FILES) {
            warnings.add("fs.nr_open allows " + files + " open files, and should allow " + MIN_OPEN_FILES);
        }
        if (space.compareTo(MIN_METADATA_SPACE) < 0) {
            warnings.add(
                    state + " has " + space.rounded() + " free for metadata, and should have " + MIN_METADATA_SPACE);
        }
        warnings.forEach(warning -> dialogue.warn("limits", warning));
        if (warnings.isEmpty()) {
            dialogue.passed(
                    "limits",
                    "%s of memory, %d open files, %s free in %s"
                            .formatted(memory.rounded(), files, space.rounded(), state));
        }
    }

    private static long number(String text, String prefix) {
        Matcher found = Pattern.compile(prefix + "(\\d{1,15})").matcher(text);
        return found.find() ? Long.parseLong(found.group(1)) : 0;
    }

    static void ports(HostPlan plan, Dialogue dialogue) throws StartException {
        Ports.requireFree(plan.listeners());
        dialogue.passed(
                "ports",
                plan.listeners().stream()
                        .map(listener -> Integer.toString(listener.address().port()))
                        .collect(Collectors.joining(", ", "", " are free")));
    }
}
