package io.coffer.deploy.cli.admin.monitoring;

import static io.coffer.deploy.cli.admin.shared.Table.printable;
import static io.coffer.deploy.cli.admin.shared.Table.size;

import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.ToleranceText;
import io.coffer.gateway.api.admin.cluster.BacklogJson;
import io.coffer.gateway.api.admin.cluster.ClusterJson.Status;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes.ListedAddress;
import io.coffer.gateway.api.admin.monitoring.CapacityReport;
import io.coffer.gateway.api.admin.monitoring.CapacityReport.ClassCapacity;
import io.coffer.gateway.api.admin.monitoring.DiskBackupReport;
import io.coffer.gateway.api.admin.monitoring.HealthOperations.HealthReport;
import io.coffer.gateway.api.admin.monitoring.ListedAlarm;
import io.coffer.gateway.api.admin.monitoring.ListedCause;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.feature.health.DiskBackupHealth;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the status and the health for people. The sentences come from the server, so that the console shows the same ones. */
final class HealthText {
    private HealthText() {}

    static String status(Status status) {
        Map<String, String> lines = new LinkedHashMap<>();
        lines.put("redundancy", status.redundancy());
        if (status.nodes() > 1) {
            lines.put(
                    "hosts",
                    "%d of %d up, with %d of %d nodes"
                            .formatted(
                                    status.hosts() - status.hostsDown(),
                                    status.hosts(),
                                    status.nodes() - status.nodesDown(),
                                    status.nodes()));
        }
        lines.put("disks", disks(status));
        if (!status.tolerance().isEmpty()) {
            lines.put("may fail now", ToleranceText.line(status.tolerance()));
        }
        space(lines, status.capacity());
        for (BacklogJson site : status.siteBacklogs()) {
            lines.put(
                    "site " + printable(site.site()),
                    site.volumes() == 0 ? "has caught up" : site.seconds() + " seconds behind");
        }
        for (ListedAddress shared : status.sharedAddresses()) {
            lines.put(
                    "address " + printable(shared.address()),
                    "held by " + (shared.holders().isEmpty() ? "no host" : String.join(",", shared.holders())));
        }
        lines.put("metadata backup", status.lastBackup().isEmpty() ? "none outside the store" : status.lastBackup());
        diskBackup(lines, status.diskBackup());
        // A gateway of release 0.5.0 does not report the encryption.
        Optional.ofNullable(status.encryption()).ifPresent(report -> lines.put("encryption", report.summary()));
        ListedRenewal renewal = status.renewal();
        if (renewal != null) {
            lines.put(
                    "renewal",
                    "step %s of %s: %s".formatted(renewal.stepNumber(), renewal.steps(), renewal.stepWords()));
        }
        lines.put("release", status.version());
        if (!status.ready()) {
            lines.put("not ready", status.notReady());
        }
        String summary = printable(status.summary());
        return summary + "\n\n" + Table.lines(lines) + causes(summary, status.causes(), status.notices(), false);
    }

    private static String disks(Status status) {
        int disks = status.healthyDisks() + status.readOnlyDisks() + status.failedDisks();
        int working = disks - status.failedDisks();
        if (status.nodesDown() > 0) {
            // The disks of a node that is down keep their last state, and only the tolerance omits them.
            // It is not used otherwise, because it counts the directories of one device as one disk.
            working = status.tolerance().isEmpty()
                    ? 0
                    : status.tolerance().getFirst().present();
        }
        int draining = status.drainingDisks();
        return "%d of %d working%s".formatted(working, disks, draining == 0 ? "" : ", " + draining + " being drained");
    }

    static String health(HealthReport health) {
        String summary = printable(health.summary());
        StringBuilder out = new StringBuilder(summary).append('\n');
        CapacityReport capacity = health.capacity();
        if (capacity != null) {
            Map<String, String> lines = new LinkedHashMap<>();
            space(lines, capacity);
            if (!capacity.fullestDisk().isEmpty()) {
                lines.put("fullest disk", capacity.fullestDiskPercent() + "%, " + capacity.fullestDisk());
            }
            lines.put("expected full", forecast(capacity.dailyGrowthBytes(), capacity.expectedFull()));
            DiskBackupReport backup = health.diskBackup();
            diskBackup(lines, backup);
            if (backup != null && !backup.disks().isEmpty()) {
                lines.put("its disks", String.join(", ", backup.disks()));
            }
            out.append('\n').append(Table.lines(lines)).append('\n').append(ToleranceText.table(health.tolerance()));
        }
        if (health.alarms().isEmpty()) {
            out.append("\nThere are no alarms.\n");
        }
        return out.append(causes(summary, health.causes(), health.notices(), true))
                .toString();
    }

    private static void space(Map<String, String> lines, CapacityReport capacity) {
        String unknown = capacity.unknownBytes() == 0 ? "" : ", " + size(capacity.unknownBytes()) + " on silent nodes";
        lines.put(
                "used space",
                "%s of data, %s of other files and reserves%s"
                        .formatted(size(capacity.dataBytes()), size(capacity.otherBytes()), unknown));
        if (capacity.keptBytes() > 0) {
            lines.put("kept data", size(capacity.keptBytes()) + " of objects in recovery windows");
        }
        lines.put(
                "free space",
                "%s of %s, for %s of objects"
                        .formatted(
                                size(capacity.freeBytes()), size(capacity.totalBytes()), size(capacity.usableBytes())));
        for (ClassCapacity one : capacity.classes()) {
            String use = one.policies().isEmpty()
                    ? "but no policy uses it"
                    : "for %s of objects under %s"
                            .formatted(size(one.usableBytes()), one.policies().getFirst());
            String full = one.expectedFull().isEmpty()
                    ? ""
                    : "; full around " + forecast(one.dailyGrowthBytes(), one.expectedFull());
            lines.put(
                    "class " + printable(one.diskClass()),
                    "%s of %s free, %s%s".formatted(size(one.freeBytes()), size(one.totalBytes()), use, full));
        }
    }

    /** Adds the line about the metadata backup on the data disks. A single node has no such backup, and gets no line. */
    private static void diskBackup(Map<String, String> lines, @Nullable DiskBackupReport backup) {
        if (backup == null || backup.state() == DiskBackupHealth.State.UNAVAILABLE) {
            return;
        }
        List<String> facts = new ArrayList<>();
        facts.add(
                switch (backup.state()) {
                    case STARTING -> "being written for the first time";
                    case WRITING -> "being written";
                    case STALLED -> backup.behindSince().isEmpty() ? "stalled" : "behind since " + backup.behindSince();
                    default -> backup.state().name().toLowerCase(Locale.ROOT);
                });
        int disks = backup.disks().size();
        if (disks > 0) {
            facts.add("on " + disks + (disks == 1 ? " disk" : " disks"));
        }
        if (!backup.completeUntil().isEmpty()) {
            boolean isCurrent = backup.state() == DiskBackupHealth.State.CURRENT;
            facts.add((isCurrent ? "last written " : "complete until ") + backup.completeUntil());
            facts.add(backup.lastVerified().isEmpty() ? "not verified yet" : "verified " + backup.lastVerified());
        }
        if (!backup.problem().isEmpty()) {
            facts.add("but " + backup.problem());
        }
        lines.put("metadata on disks", String.join(", ", facts));
    }

    private static String forecast(@Nullable Long dailyGrowthBytes, String expectedFull) {
        if (dailyGrowthBytes == null) {
            return "known after a day";
        }
        return expectedFull.isEmpty()
                ? "not within ten years"
                : expectedFull + ", at " + size(dailyGrowthBytes) + " a day";
    }

    /** Describes each cause and notice, without the sentences that the summary already has. */
    private static String causes(
            String summary, List<ListedCause> causes, List<ListedCause> notices, boolean inDetail) {
        StringBuilder out = new StringBuilder();
        for (ListedCause cause :
                Stream.concat(causes.stream(), notices.stream()).toList()) {
            out.append("\n%s %s: %s%s\n"
                    .formatted(
                            cause.severity(),
                            printable(cause.kind()),
                            printable(cause.subject()),
                            cause.since().isEmpty() ? "" : ", since " + printable(cause.since())));
            Stream.of(cause.problem(), cause.impact(), cause.remedy())
                    .filter(sentence -> !sentence.isEmpty())
                    .map(Table::printable)
                    .filter(sentence -> !summary.contains(sentence.replaceFirst("\\.$", "")))
                    .forEach(sentence -> out.append("  ").append(sentence).append('\n'));
            out.append(consequences(cause.consequences(), inDetail));
        }
        return out.toString();
    }

    private static String consequences(List<ListedAlarm> alarms, boolean inDetail) {
        if (alarms.isEmpty()) {
            return "";
        }
        if (!inDetail) {
            return alarms.stream()
                    .map(alarm -> printable(alarm.kind()))
                    .distinct()
                    .collect(Collectors.joining(", ", "  Consequences: ", "\n"));
        }
        return alarms.stream()
                .map(alarm -> "    %s (%s): %s\n"
                        .formatted(printable(alarm.kind()), printable(alarm.subject()), printable(alarm.problem())))
                .collect(Collectors.joining("", "  Consequences:\n", ""));
    }
}
