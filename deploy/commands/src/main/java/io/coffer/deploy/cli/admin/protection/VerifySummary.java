package io.coffer.deploy.cli.admin.protection;

import io.coffer.common.text.Plural;
import io.coffer.gateway.api.admin.verify.VerifyOperations;
import io.coffer.gateway.feature.verify.Report.Count;
import io.coffer.gateway.feature.verify.Report.DiskFinding;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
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
    private final Map<String, DiskFinding> disks = new LinkedHashMap<>();

    /** @param bucket empty for a verification of all buckets, which also searches the disks for orphan chunks */
    VerifySummary(boolean quick, boolean readTiers, String bucket, String prefix) {
        this.quick = quick;
        this.readTiers = readTiers;
        this.everything = bucket.isEmpty();
        this.bucket = bucket;
        this.prefix = prefix;
    }

    void add(Map<String, Long> moreCounts, List<DiskFinding> findings) {
        moreCounts.forEach((name, count) -> counts.merge(name, count, Long::sum));
        findings.forEach(finding -> disks.merge(finding.diskId() + finding.kind(), finding, VerifySummary::sum));
    }

    private static DiskFinding sum(DiskFinding first, DiskFinding more) {
        return new DiskFinding(
                first.kind(),
                first.node(),
                first.diskId(),
                first.path(),
                first.chunks() + more.chunks(),
                first.bytes() + more.bytes(),
                first.extentIds());
    }

    Collection<DiskFinding> disks() {
        return disks.values();
    }

    int exitCode() {
        if (count(Count.LOST) > 0) {
            return LOST;
        }
        if (count(Count.INCONSISTENT) > 0) {
            return INCONSISTENT;
        }
        // A prefix that matches nothing is probably mistyped, whereas an empty bucket is known to exist.
        if (count(Count.TIERED) > 0 || (isEmpty() && !prefix.isEmpty())) {
            return INCOMPLETE;
        }
        return count(Count.DEGRADED) > 0 ? DEGRADED : 0;
    }

    String progress() {
        return "%d checked, %s, %d not whole"
                .formatted(
                        count(Count.VERSIONS) + count(Count.PARTS),
                        VerifyText.size(count(Count.OBJECT_BYTES)),
                        count(Count.DEGRADED) + count(Count.INCONSISTENT) + count(Count.LOST));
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
        return count(Count.VERSIONS) + count(Count.PARTS) + count(Count.TIERED) + count(Count.VANISHED) == 0;
    }

    /** @param complete whether the verification has reached its end */
    String toText(boolean complete) {
        if (complete && isEmpty() && !everything) {
            return VerifyText.printable("No objects match '" + bucket + "/" + prefix + "', so nothing was checked.");
        }
        StringJoiner lines = new StringJoiner("\n");
        lines.add("Checked %s and %s of open uploads, %s: %d whole, %d degraded, %d inconsistent, %d lost."
                .formatted(
                        Plural.count(count(Count.VERSIONS), "version"),
                        Plural.count(count(Count.PARTS), "part"),
                        VerifyText.size(count(Count.OBJECT_BYTES)),
                        count(Count.WHOLE),
                        count(Count.DEGRADED),
                        count(Count.INCONSISTENT),
                        count(Count.LOST)));
        lines.add(
                quick
                        ? "No chunk was read, so damaged ones were not found: run it without --quick for that."
                        : "Read " + VerifyText.size(count(Count.READ_BYTES)) + " from the disks.");
        lines.add(
                everything
                        ? "Compared " + Plural.count(count(Count.LISTED_CHUNKS), "chunk")
                                + " on the disks with the metadata."
                        : "Chunks that nothing names belong to no bucket: verify everything to search the disks for them.");
        if (count(Count.VANISHED) > 0) {
            lines.add("Deleted or replaced while being checked: " + count(Count.VANISHED) + ".");
        }
        if (count(Count.REMOTE_OBJECTS) > 0) {
            String objects = Plural.count(count(Count.REMOTE_OBJECTS), "object") + " in remote tiers";
            lines.add(
                    readTiers
                            ? "Read " + objects + " in full."
                            : "Read only the end of " + objects
                                    + ", or the length in a remote archive: --read-tiers finds damage in the rest.");
        }
        if (count(Count.TIERED) > 0) {
            lines.add("Not checked: " + Plural.count(count(Count.TIERED), "version")
                    + " that an adoption has not copied yet, or in remote tiers that could not be read."
                    + " For the latter, the gateway's log has the cause"
                    + (readTiers ? ", unless they are in a remote archive." : "."));
        }
        return lines.toString();
    }

    private long count(Count count) {
        return counts.getOrDefault(VerifyOperations.name(count), 0L);
    }
}
