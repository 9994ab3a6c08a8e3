package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin bucket undelete}. */
@Command(
        name = "undelete",
        description =
                "Bring a deleted bucket back with its settings, and with the objects that it had just before the deletion. It shows the plan first. The exit code is 1 if keys were left.")
final class UndeleteCommand implements Callable<Integer> {
    @ParentCommand
    private Noun buckets;

    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Mixin
    private final RollbackOptions options = new RollbackOptions();

    @Mixin
    private final Confirmation confirmation = new Confirmation();

    @Override
    public Integer call() throws AdminFailure, InterruptedException {
        Invocation admin = buckets.admin;
        Map<String, Object> order = new LinkedHashMap<>();
        options.addTo(order);
        try (AdminClient client = admin.client()) {
            Map<String, Object> question = new LinkedHashMap<>(order);
            question.put("undelete", true);
            RollbackPlan plan = RollbackPlan.ask(admin, client, bucket, question);
            if (!admin.printsJson()) {
                plan.print(admin, plan.total().to(), null);
            } else if (options.dryRun) {
                admin.print(plan.total());
            }
            if (options.dryRun) {
                return 0;
            }
            confirmation.ask(admin, "Bring the bucket back?");
            return new RollbackWatch(admin, client)
                    .report(client.post(order, "buckets", plan.total().exactName(), "undelete"), true);
        }
    }
}
