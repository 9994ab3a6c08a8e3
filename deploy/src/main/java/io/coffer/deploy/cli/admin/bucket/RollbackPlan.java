package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.Moments;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Table;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The plan of a rollback or an undeletion, with the counts of all its pages. */
public record RollbackPlan(JsonNode json) {
    private static final List<String> COUNTS =
            List.of("missing", "changed", "added", "missingVersions", "altered", "restoredBytes");
    private static final int MAX_EXAMPLES = 15;

    public static RollbackPlan ask(Invocation admin, AdminClient client, String bucket, Map<String, Object> order)
            throws AdminFailure {
        ObjectNode sum = (ObjectNode) client.post(order, "buckets", bucket, "rollback", "plan");
        Map<String, Object> further = new LinkedHashMap<>(order);
        while (sum.hasNonNull("next")) {
            admin.progress("Planning: " + new RollbackPlan(sum).text("restoredBytes") + " to restore so far");
            further.put("after", sum.path("next").asString(""));
            JsonNode page =
                    client.post(further, "buckets", sum.path("exactName").asString(bucket), "rollback", "plan");
            COUNTS.forEach(name ->
                    sum.put(name, sum.path(name).asLong(0) + page.path(name).asLong(0)));
            ArrayNode examples = sum.withArrayProperty("examples");
            page.path("examples")
                    .valueStream()
                    .limit(Math.max(0, MAX_EXAMPLES - examples.size()))
                    .forEach(examples::add);
            sum.set("next", page.get("next"));
        }
        return new RollbackPlan(sum);
    }

    /** The name that means the bucket of the plan, whatever happens to its usual name. */
    String exactName(String otherwise) {
        return json.path("exactName").asString(otherwise);
    }

    boolean changesNothing() {
        return !is("undeletes")
                && !is("removesLaterVersions")
                && json.path("disabledRules").isEmpty()
                && COUNTS.stream().allMatch(count -> json.path(count).asLong(0) == 0);
    }

    /** @param into null for a rollback in place */
    public void print(Invocation admin, String moment, @Nullable String into) {
        admin.print("The plan for %s, as it was at %s:"
                .formatted(text("bucket"), Moments.describe(moment, ZoneId.systemDefault())));
        if (is("undeletes")) {
            admin.print("  The deleted bucket returns with its settings.");
        }
        if (into != null) {
            admin.print("  Objects to copy into the new bucket " + into + ": " + text("missing"));
        } else {
            admin.print("  Missing objects to bring back: " + text("missing"));
            admin.print("  Changed objects to restore: " + text("changed"));
            admin.print("  Added objects to delete: " + text("added"));
            admin.print("  Older versions and delete markers to bring back: " + text("missingVersions"));
        }
        admin.print("  Data to restore: " + text("restoredBytes"));
        if (json.path("altered").asLong(0) > 0) {
            admin.print("  Versions with later tags, ACLs, metadata or weaker locks, which are not rolled back: "
                    + text("altered"));
        }
        if (is("removesLaterVersions")) {
            admin.print("  Later uploads are aborted, and later versions are removed when their locks end.");
        }
        if (!json.path("disabledRules").isEmpty()) {
            admin.print(
                    "  Lifecycle rules to disable, because they could delete the data again: " + text("disabledRules"));
        }
        if (is("blocksPublicAccess")) {
            admin.print(
                    "  Public access will be blocked, because the settings that allow it were changed shortly before the deletion. --keep-public prevents that.");
        }
        if (!json.path("examples").isEmpty()) {
            admin.print("\nExamples:");
            admin.print(json.path("examples"), List.of("kind", "key", "sizeBytes"));
        }
        if (!json.path("changedSettings").isEmpty()) {
            admin.print("\nCheck these settings, which were changed "
                    + (is("undeletes") ? "shortly before the deletion" : "after the moment")
                    + " and are not rolled back: " + text("changedSettings"));
        }
        if (!json.path("warning").asString("").isEmpty()) {
            admin.warn(text("warning"));
        }
        admin.print("");
    }

    private boolean is(String member) {
        return json.path(member).asBoolean(false);
    }

    private String text(String member) {
        return Table.text(member, json.path(member));
    }
}
