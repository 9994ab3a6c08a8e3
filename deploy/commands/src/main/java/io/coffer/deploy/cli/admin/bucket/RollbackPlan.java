package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.Moments;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.PlannedChange;
import java.time.ZoneId;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The plan of a rollback or an undeletion, with the counts of all its pages. */
public record RollbackPlan(RollbackRoutes.RollbackPlan total) {
    private static final int MAX_EXAMPLES = 15;

    private static final Columns<PlannedChange> EXAMPLES = Columns.of(PlannedChange.class)
            .add("kind", PlannedChange::kind)
            .add("key", PlannedChange::key)
            .bytes("size", PlannedChange::sizeBytes);

    public static RollbackPlan ask(Invocation admin, AdminClient client, String bucket, Map<String, Object> order)
            throws AdminFailure {
        RollbackRoutes.RollbackPlan sum = askPage(client, bucket, order);
        Map<String, Object> further = new LinkedHashMap<>(order);
        while (sum.next() != null) {
            admin.progress("Planning: " + DataSize.ofBytes(sum.restoredBytes()).rounded() + " to restore so far");
            further.put("after", sum.next());
            sum = add(sum, askPage(client, sum.exactName(), further));
        }
        return new RollbackPlan(sum);
    }

    private static RollbackRoutes.RollbackPlan askPage(AdminClient client, String bucket, Map<String, Object> order)
            throws AdminFailure {
        return Answers.read(
                RollbackRoutes.RollbackPlan.class, client.post(order, "buckets", bucket, "rollback", "plan"));
    }

    /** Adds the counts and examples of a further page. All that describes the whole bucket comes from the first page. */
    private static RollbackRoutes.RollbackPlan add(RollbackRoutes.RollbackPlan sum, RollbackRoutes.RollbackPlan page) {
        int room = Math.max(0, MAX_EXAMPLES - sum.examples().size());
        return new RollbackRoutes.RollbackPlan(
                sum.bucket(),
                sum.exactName(),
                sum.to(),
                sum.undeletes(),
                sum.missing() + page.missing(),
                sum.changed() + page.changed(),
                sum.added() + page.added(),
                sum.missingVersions() + page.missingVersions(),
                sum.altered() + page.altered(),
                sum.restoredBytes() + page.restoredBytes(),
                Stream.concat(sum.examples().stream(), page.examples().stream().limit(room))
                        .toList(),
                sum.changedSettings(),
                sum.disabledRules(),
                sum.blocksPublicAccess(),
                sum.keepsDates(),
                sum.removesLaterVersions(),
                sum.warning(),
                page.next());
    }

    boolean changesNothing() {
        return !total.undeletes()
                && !total.removesLaterVersions()
                && total.disabledRules().isEmpty()
                && total.missing() == 0
                && total.changed() == 0
                && total.added() == 0
                && total.missingVersions() == 0
                && total.altered() == 0
                && total.restoredBytes() == 0;
    }

    /** @param into null for a rollback in place */
    public void print(Invocation admin, String moment, @Nullable String into) {
        admin.print("The plan for %s, as it was at %s:"
                .formatted(Table.printable(total.bucket()), Moments.describe(moment, ZoneId.systemDefault())));
        if (total.undeletes()) {
            admin.print("  The deleted bucket returns with its settings.");
        }
        if (into != null) {
            admin.print("  Objects to copy into the new bucket " + into + ": " + total.missing());
        } else {
            admin.print("  Missing objects to bring back: " + total.missing());
            admin.print("  Changed objects to restore: " + total.changed());
            admin.print("  Added objects to delete: " + total.added());
            admin.print("  Older versions and delete markers to bring back: " + total.missingVersions());
        }
        admin.print(
                "  Data to restore: " + DataSize.ofBytes(total.restoredBytes()).rounded());
        if (total.altered() > 0) {
            admin.print("  Versions with later tags, ACLs, metadata or weaker locks, which are not rolled back: "
                    + total.altered());
        }
        if (total.removesLaterVersions()) {
            admin.print("  Later uploads are aborted, and later versions are removed when their locks end.");
        }
        if (!total.disabledRules().isEmpty()) {
            admin.print("  Lifecycle rules to disable, because they could delete the data again: "
                    + Table.printable(String.join(",", total.disabledRules())));
        }
        if (total.blocksPublicAccess()) {
            admin.print(
                    "  Public access will be blocked, because the settings that allow it were changed shortly before the deletion. --keep-public prevents that.");
        }
        if (!total.examples().isEmpty()) {
            admin.print("\nExamples:");
            admin.write(EXAMPLES.format(total.examples()));
        }
        if (!total.changedSettings().isEmpty()) {
            admin.print("\nCheck these settings, which were changed "
                    + (total.undeletes() ? "shortly before the deletion" : "after the moment")
                    + " and are not rolled back: " + Table.printable(String.join(",", total.changedSettings())));
        }
        if (!total.warning().isEmpty()) {
            admin.warn(Table.printable(total.warning()));
        }
        admin.print("");
    }
}
