package io.coffer.deploy.cli.admin.bucket;

import java.util.Map;
import picocli.CommandLine.Option;

/** The options that a rollback and an undeletion share. */
final class RollbackOptions {
    @Option(
            names = "--new-dates",
            description =
                    "Give overwritten and hidden objects the date of the rollback, for programs that mirror the bucket by dates.")
    private boolean newDates;

    @Option(
            names = "--keep-lifecycle",
            description = "Disable no lifecycle rule, even if the rules were changed after the moment.")
    private boolean keepLifecycle;

    @Option(
            names = "--keep-public",
            description =
                    "Let a deleted bucket return public, even if the settings that allow it were changed shortly before.")
    private boolean keepPublic;

    @Option(names = "--dry-run", description = "Only show the plan.")
    boolean dryRun;

    void addTo(Map<String, Object> order) {
        order.put("newDates", newDates);
        order.put("keepLifecycle", keepLifecycle);
        order.put("keepPublic", keepPublic);
    }
}
