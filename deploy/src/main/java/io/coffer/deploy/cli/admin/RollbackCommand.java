package io.coffer.deploy.cli.admin;

import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin bucket rollback}. */
@Command(
        name = "rollback",
        description =
                "Roll a bucket, even a deleted one, back to a moment of its recovery window. It shows the plan and asks first. The exit code is 1 if keys were left.")
final class RollbackCommand implements Callable<Integer> {
    private static final List<String> COUNTS =
            List.of("missing", "changed", "added", "missingVersions", "restoredBytes");
    private static final int MAX_EXAMPLES = 12;

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before any command runs
    private Noun buckets;

    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Option(names = "--to", paramLabel = "TIME", required = true, description = Moments.HELP)
    private String to = "";

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys that begin with this prefix.")
    private String prefix = "";

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
    private @Nullable String key;

    @Option(
            names = "--into",
            paramLabel = "NAME",
            description = "Copy the objects of the moment into this new bucket, and leave the old one as it is.")
    private @Nullable String into;

    @Option(
            names = "--keep-lifecycle",
            description = "Disable no lifecycle rule, even if the rules were changed after the moment.")
    private boolean keepLifecycle;

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    @Option(names = "--no-wait", description = "Return once the rollback has started.")
    private boolean noWait;

    @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.")
    private boolean yes;

    @Override
    public Integer call() throws AdminFailure, InterruptedException {
        AdminCommand admin = buckets.admin;
        String moment = buckets.moment(to);
        Map<String, Object> order = Noun.given("to", moment, "prefix", prefix);
        if (key != null) {
            order.put("key", key);
        }
        if (into != null) {
            order.put("into", into);
        }
        order.put("keepLifecycle", keepLifecycle);
        try (AdminClient client = admin.client()) {
            JsonNode plan = plan(client, order);
            if (!admin.printsJson()) {
                describe(plan, moment);
                if (changesNothing(plan)) {
                    admin.print("No object differs from that moment, so there is nothing to roll back.");
                    return 0;
                }
            } else if (dryRun) {
                admin.print(plan);
            }
            if (dryRun) {
                return 0;
            }
            if (!yes) {
                Confirmation.insist(admin, "Start the rollback?");
            }
            return new RollbackWatch(admin, client)
                    .report(
                            client.post(order, "buckets", plan.path("exactName").asString(bucket), "rollback"),
                            !noWait);
        }
    }

    /** Adds up the pages of the plan. */
    private JsonNode plan(AdminClient client, Map<String, Object> order) throws AdminFailure {
        ObjectNode sum = (ObjectNode) client.post(order, "buckets", bucket, "rollback", "plan");
        Map<String, Object> further = new LinkedHashMap<>(order);
        while (sum.hasNonNull("next")) {
            buckets.admin.progress("Planning: " + text(sum, "restoredBytes") + " to restore so far");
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
        return sum;
    }

    private boolean changesNothing(JsonNode plan) {
        return into == null
                && !plan.path("undeletes").asBoolean(false)
                && plan.path("disabledRules").isEmpty()
                && COUNTS.stream().allMatch(count -> plan.path(count).asLong(0) == 0);
    }

    private void describe(JsonNode plan, String moment) {
        AdminCommand admin = buckets.admin;
        admin.print("The plan for %s, as it was at %s:"
                .formatted(text(plan, "bucket"), Moments.describe(moment, ZoneId.systemDefault())));
        if (plan.path("undeletes").asBoolean(false)) {
            admin.print("  The deleted bucket returns with its settings.");
        }
        if (into != null) {
            admin.print("  Objects to copy into the new bucket " + into + ": " + text(plan, "missing"));
        } else {
            admin.print("  Missing objects to bring back: " + text(plan, "missing"));
            admin.print("  Changed objects to restore: " + text(plan, "changed"));
            admin.print("  Added objects to delete: " + text(plan, "added"));
            admin.print("  Older versions and delete markers to bring back: " + text(plan, "missingVersions"));
        }
        admin.print("  Data to restore: " + text(plan, "restoredBytes"));
        if (!plan.path("disabledRules").isEmpty()) {
            admin.print("  Lifecycle rules to disable, because they could delete the data again: "
                    + text(plan, "disabledRules"));
        }
        if (!plan.path("examples").isEmpty()) {
            admin.print("\nExamples:");
            admin.print(plan.path("examples"), List.of("kind", "key", "sizeBytes"));
        }
        if (!plan.path("changedSettings").isEmpty()) {
            admin.print("\nCheck these settings, which were changed after the moment and are not rolled back: "
                    + text(plan, "changedSettings"));
        }
        if (!plan.path("warning").asString("").isEmpty()) {
            admin.warn(text(plan, "warning"));
        }
        admin.print("");
    }

    private static String text(JsonNode plan, String member) {
        return Table.text(member, plan.path(member));
    }
}
