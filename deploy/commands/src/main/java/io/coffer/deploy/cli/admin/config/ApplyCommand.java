package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.S3Options;
import io.coffer.deploy.declared.Plan;
import io.coffer.deploy.declared.StateFile;
import io.coffer.deploy.declared.Store;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin apply}. */
@Command(
        name = "apply",
        description =
                "Create and update the tenants, accounts, buckets, users, keys, policies and limits that a file declares. Shows the difference first, and deletes nothing.")
public final class ApplyCommand implements Callable<Integer> {
    @ParentCommand
    private Invocation admin;

    @Parameters(paramLabel = "FILE", description = "The declared state, in YAML.")
    private String file = "";

    @Option(names = "--dry-run", description = "Only show the difference.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation. Required without a terminal, and with --json.")
    private boolean yes;

    @Option(names = "--replace-secrets", description = "Give existing keys the declared secrets.")
    private boolean replaceSecrets;

    @Mixin
    private final S3Options s3 = new S3Options();

    /** The output with {@code --json}. */
    private record Outcome(List<Plan.Change> changes, boolean applied) {}

    @Override
    public Integer call() throws AdminFailure, IOException {
        StateFile state = StateFile.read(file, admin.connection().environment());
        state.warning().ifPresent(admin::warn);
        try (Store store = s3.open(admin)) {
            Plan plan = state.plan(store, replaceSecrets, admin::progress);
            plan.changes().forEach(change -> print(change.text()));
            boolean applied = false;
            try {
                applied = apply(plan);
            } finally {
                if (admin.printsJson()) {
                    admin.print(new Outcome(plan.changes(), applied));
                }
            }
        }
        return 0;
    }

    /** Returns whether the changes were made. */
    private boolean apply(Plan plan) throws AdminFailure {
        if (!plan.conflicts().isEmpty()) {
            throw new AdminFailure("nothing was changed, because the file conflicts with the store");
        }
        long size = plan.size();
        String changes = size + (size == 1 ? " change" : " changes");
        if (size == 0 || dryRun) {
            print(size == 0 ? "There is nothing to change." : "Without --dry-run, this makes " + changes + ".");
            return !dryRun;
        }
        confirm(changes);
        AtomicInteger begun = new AtomicInteger();
        try {
            plan.apply(change ->
                    admin.progress("Applying " + begun.incrementAndGet() + " of " + size + ": " + change.item()));
        } catch (IOException e) {
            throw new AdminFailure("stopped after " + (begun.get() - 1) + " of " + changes + ", and can be run again: "
                    + e.getMessage());
        }
        print("Made " + changes + ".");
        return true;
    }

    /** Unlike other commands, it proceeds in a script only with {@code --yes}. */
    private void confirm(String changes) throws AdminFailure {
        if (!yes) {
            Confirmation.insist(admin, "Make " + changes + "?");
        }
    }

    private void print(String line) {
        if (!admin.printsJson()) {
            admin.print(line);
        }
    }
}
