package io.coffer.deploy.cli.admin.protection;

import io.coffer.common.text.Plural;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Adds up the pages of a verification. */
final class VerifySummary {
    private static final int INCOMPLETE = 1;
    private static final int DEGRADED = 3;
    private static final int LOST = 4;
    private static final int INCONSISTENT = 5;

    private final boolean quick;
    private final boolean readTiers;
    private final boolean everything;
    private final String bucket;
    private final String prefix;
    private final Map<String, Long> counts = new LinkedHashMap<>();

    /** One finding for each disk and kind. */
    private final Map<String, ObjectNode> disks = new LinkedHashMap<>();

    /** @param bucket empty for all buckets, with which the disks are listed too */
    VerifySummary(boolean quick, boolean readTiers, String bucket, String prefix) {
        this.quick = quick;
        this.readTiers = readTiers;
        this.everything = bucket.isEmpty();
        this.bucket = bucket;
        this.prefix = prefix;
    }

    void add(JsonNode page) {
        page.path("counts")
                .properties()
                .forEach(count -> counts.merge(count.getKey(), count.getValue().asLong(0), Long::sum));
        for (JsonNode disk : page.path("disks")) {
            disks.merge(
                    disk.path("diskId").asString("") + disk.path("kind").asString(""),
                    (ObjectNode) disk,
                    (sum, more) -> sum.put(
                                    "chunks",
                                    sum.path("chunks").asLong(0)
                                            + more.path("chunks").asLong(0))
                            .put(
                                    "bytes",
                                    sum.path("bytes").asLong(0)
                                            + more.path("bytes").asLong(0)));
        }
    }

    Collection<ObjectNode> disks() {
        return disks.values();
    }

    int exitCode() {
        if (count("lost") > 0) {
            return LOST;
        }
        if (count("inconsistent") > 0) {
            return INCONSISTENT;
        }
        // A prefix that matches nothing is probably mistyped, whereas an empty bucket is known to exist.
        if (count("tiered") > 0 || (isEmpty() && !prefix.isEmpty())) {
            return INCOMPLETE;
        }
        return count("degraded") > 0 ? DEGRADED : 0;
    }

    String progress() {
        return "%d checked, %s, %d not whole"
                .formatted(
                        count("versions") + count("parts"),
                        VerifyText.size(count("objectBytes")),
                        count("degraded") + count("inconsistent") + count("lost"));
    }

    JsonNode toJson() {
        ObjectNode json = JsonMapper.shared()
                .createObjectNode()
                .put("quick", quick)
                .put("readTiers", readTiers)
                .put("disksListed", everything);
        counts.forEach(json::put);
        return json;
    }

    private boolean isEmpty() {
        return count("versions") + count("parts") + count("tiered") + count("vanished") == 0;
    }

    /** @param complete whether the verification has reached its end */
    String toText(boolean complete) {
        if (complete && isEmpty() && !everything) {
            return VerifyText.printable("No objects match '" + bucket + "/" + prefix + "', so nothing was checked.");
        }
        StringJoiner lines = new StringJoiner("\n");
        lines.add("Checked %s and %s of open uploads, %s: %d whole, %d degraded, %d inconsistent, %d lost."
                .formatted(
                        Plural.count(count("versions"), "version"),
                        Plural.count(count("parts"), "part"),
                        VerifyText.size(count("objectBytes")),
                        count("whole"),
                        count("degraded"),
                        count("inconsistent"),
                        count("lost")));
        lines.add(
                quick
                        ? "No chunk was read, so damaged ones were not found: run it without --quick for that."
                        : "Read " + VerifyText.size(count("readBytes")) + " from the disks.");
        lines.add(
                everything
                        ? "Compared " + Plural.count(count("listedChunks"), "chunk")
                                + " on the disks with the metadata."
                        : "Chunks that nothing names belong to no bucket: verify everything to search the disks for them.");
        if (count("vanished") > 0) {
            lines.add("Deleted or replaced while being checked: " + count("vanished") + ".");
        }
        if (count("remoteObjects") > 0) {
            String objects = Plural.count(count("remoteObjects"), "object") + " in remote tiers";
            lines.add(
                    readTiers
                            ? "Read " + objects + " in full."
                            : "Read only the end of " + objects
                                    + ", or the length in a remote archive: --read-tiers finds damage in the rest.");
        }
        if (count("tiered") > 0) {
            lines.add("Not checked: " + Plural.count(count("tiered"), "version")
                    + " that an adoption has not copied yet, or in remote tiers that could not be read."
                    + " For the latter, the gateway's log has the cause"
                    + (readTiers ? ", unless they are in a remote archive." : "."));
        }
        return lines.toString();
    }

    private long count(String name) {
        return counts.getOrDefault(name, 0L);
    }
}
