package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.ToleranceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Writes the status and the health for people. The sentences come from the server, so that the console has the same. */
final class HealthText {
    private HealthText() {}

    static String status(JsonNode status) {
        ObjectNode lines = JsonNodeFactory.instance.objectNode();
        lines.put("redundancy", text(status, "redundancy"));
        if (status.path("nodes").asInt() > 1) {
            int hosts = status.path("hosts").asInt();
            int nodes = status.path("nodes").asInt();
            lines.put(
                    "hosts",
                    "%d of %d up, with %d of %d nodes"
                            .formatted(
                                    hosts - status.path("hostsDown").asInt(),
                                    hosts,
                                    nodes - status.path("nodesDown").asInt(),
                                    nodes));
        }
        int disks = Stream.of("healthyDisks", "readOnlyDisks", "failedDisks")
                .mapToInt(name -> status.path(name).asInt())
                .sum();
        // The disks of a node that is down keep their state. Only the tolerance omits them, but it counts the
        // directories of a device as one.
        int working = status.path("nodesDown").asInt() == 0
                ? disks - status.path("failedDisks").asInt()
                : status.at("/tolerance/0/present").asInt();
        int draining = status.path("drainingDisks").asInt();
        lines.put(
                "disks",
                "%d of %d working%s"
                        .formatted(working, disks, draining == 0 ? "" : ", " + draining + " being drained"));
        if (!status.path("tolerance").isEmpty()) {
            lines.put("may fail now", ToleranceText.line(status.path("tolerance")));
        }
        space(lines, status.path("capacity"));
        for (JsonNode site : status.path("siteBacklogs")) {
            lines.put(
                    "site " + text(site, "site"),
                    site.path("volumes").asInt() == 0 ? "has caught up" : text(site, "seconds") + " seconds behind");
        }
        for (JsonNode shared : status.path("sharedAddresses")) {
            JsonNode holders = shared.path("holders");
            lines.put(
                    "address " + text(shared, "address"),
                    "held by " + (holders.isEmpty() ? "no host" : Table.text("holders", holders)));
        }
        lines.put(
                "metadata backup",
                status.path("lastBackup").asString("").isEmpty()
                        ? "none outside the store"
                        : text(status, "lastBackup"));
        diskBackup(lines, status.path("diskBackup"));
        if (status.has("encryption")) {
            lines.put("encryption", text(status.path("encryption"), "summary"));
        }
        JsonNode renewal = status.path("renewal");
        if (renewal.isObject()) {
            lines.put(
                    "renewal",
                    "step %s of %s: %s"
                            .formatted(
                                    text(renewal, "stepNumber"), text(renewal, "steps"), text(renewal, "stepWords")));
        }
        lines.put("release", text(status, "version"));
        if (!status.path("ready").asBoolean()) {
            lines.put("not ready", text(status, "notReady"));
        }
        return text(status, "summary") + "\n\n" + Table.of(lines) + causes(status, false);
    }

    static String health(JsonNode health) {
        StringBuilder out = new StringBuilder(text(health, "summary")).append('\n');
        JsonNode capacity = health.path("capacity");
        if (capacity.isObject()) {
            ObjectNode lines = JsonNodeFactory.instance.objectNode();
            space(lines, capacity);
            if (!capacity.path("fullestDisk").asString("").isEmpty()) {
                lines.put("fullest disk", text(capacity, "fullestDiskPercent") + "%, " + text(capacity, "fullestDisk"));
            }
            lines.put("expected full", forecast(capacity));
            JsonNode backup = health.path("diskBackup");
            diskBackup(lines, backup);
            if (!backup.path("disks").isEmpty()) {
                lines.put(
                        "its disks",
                        backup.path("disks")
                                .valueStream()
                                .map(JsonNode::asString)
                                .collect(Collectors.joining(", ")));
            }
            out.append('\n').append(Table.of(lines)).append('\n').append(ToleranceText.table(health.path("tolerance")));
        }
        if (health.path("alarms").isEmpty()) {
            out.append("\nThere are no alarms.\n");
        }
        return out.append(causes(health, true)).toString();
    }

    private static void space(ObjectNode lines, JsonNode capacity) {
        String unknown = capacity.path("unknownBytes").asLong() == 0
                ? ""
                : ", " + text(capacity, "unknownBytes") + " on silent nodes";
        lines.put(
                "used space",
                "%s of data, %s of other files and reserves%s"
                        .formatted(text(capacity, "dataBytes"), text(capacity, "otherBytes"), unknown));
        if (capacity.path("keptBytes").asLong(0) > 0) {
            lines.put("kept data", text(capacity, "keptBytes") + " of objects in recovery windows");
        }
        lines.put(
                "free space",
                "%s of %s, for %s of objects"
                        .formatted(
                                text(capacity, "freeBytes"),
                                text(capacity, "totalBytes"),
                                text(capacity, "usableBytes")));
        for (JsonNode one : capacity.path("classes")) {
            String use = one.path("policies").isEmpty()
                    ? "but no policy uses it"
                    : "for %s of objects under %s"
                            .formatted(text(one, "usableBytes"), Table.text("policy", one.at("/policies/0")));
            lines.put(
                    "class " + text(one, "diskClass"),
                    "%s of %s free, %s%s"
                            .formatted(
                                    text(one, "freeBytes"),
                                    text(one, "totalBytes"),
                                    use,
                                    one.path("expectedFull").asString("").isEmpty()
                                            ? ""
                                            : "; full around " + forecast(one)));
        }
    }

    /** A single node has no such backup, and gets no line. */
    private static void diskBackup(ObjectNode lines, JsonNode backup) {
        String state = backup.path("state").asString("UNAVAILABLE");
        if (state.equals("UNAVAILABLE")) {
            return;
        }
        List<String> facts = new ArrayList<>();
        facts.add(
                switch (state) {
                    case "STARTING" -> "being written for the first time";
                    case "WRITING" -> "being written";
                    case "STALLED" ->
                        backup.path("behindSince").asString("").isEmpty()
                                ? "stalled"
                                : "behind since " + text(backup, "behindSince");
                    default -> state.toLowerCase(Locale.ROOT);
                });
        int disks = backup.path("disks").size();
        if (disks > 0) {
            facts.add("on " + disks + (disks == 1 ? " disk" : " disks"));
        }
        if (!backup.path("completeUntil").asString("").isEmpty()) {
            facts.add((state.equals("CURRENT") ? "last written " : "complete until ") + text(backup, "completeUntil"));
            facts.add(
                    backup.path("lastVerified").asString("").isEmpty()
                            ? "not verified yet"
                            : "verified " + text(backup, "lastVerified"));
        }
        if (!backup.path("problem").asString("").isEmpty()) {
            facts.add("but " + text(backup, "problem"));
        }
        lines.put("metadata on disks", String.join(", ", facts));
    }

    private static String forecast(JsonNode capacity) {
        if (!capacity.path("dailyGrowthBytes").isNumber()) {
            return "known after a day";
        }
        return capacity.path("expectedFull").asString("").isEmpty()
                ? "not within ten years"
                : text(capacity, "expectedFull") + ", at " + text(capacity, "dailyGrowthBytes") + " a day";
    }

    /** Sentences that the summary has are not repeated. */
    private static String causes(JsonNode document, boolean inDetail) {
        String summary = text(document, "summary");
        StringBuilder out = new StringBuilder();
        for (String list : List.of("causes", "notices")) {
            for (JsonNode cause : document.path(list)) {
                out.append("\n%s %s: %s%s\n"
                        .formatted(
                                text(cause, "severity"),
                                text(cause, "kind"),
                                text(cause, "subject"),
                                cause.path("since").asString("").isEmpty() ? "" : ", since " + text(cause, "since")));
                Stream.of("problem", "impact", "remedy")
                        .filter(name -> !cause.path(name).asString("").isEmpty())
                        .map(name -> text(cause, name))
                        .filter(sentence -> !summary.contains(sentence.replaceFirst("\\.$", "")))
                        .forEach(sentence -> out.append("  ").append(sentence).append('\n'));
                out.append(consequences(cause.path("consequences"), inDetail));
            }
        }
        return out.toString();
    }

    private static String consequences(JsonNode alarms, boolean inDetail) {
        if (alarms.isEmpty()) {
            return "";
        }
        if (!inDetail) {
            return alarms.valueStream()
                    .map(alarm -> text(alarm, "kind"))
                    .distinct()
                    .collect(Collectors.joining(", ", "  Consequences: ", "\n"));
        }
        return alarms.valueStream()
                .map(alarm -> "    %s (%s): %s\n"
                        .formatted(text(alarm, "kind"), text(alarm, "subject"), text(alarm, "problem")))
                .collect(Collectors.joining("", "  Consequences:\n", ""));
    }

    private static String text(JsonNode document, String member) {
        return Table.text(member, document.path(member));
    }
}
