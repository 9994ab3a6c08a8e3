package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin bucket rollback}. */
@Command(
        name = "rollback",
        description =
                "Roll a bucket, even a deleted one, back to a moment of its recovery window. It shows the plan and asks first. The exit code is 1 if keys were left.")
final class RollbackCommand implements Callable<Integer> {
    @ParentCommand
    private Noun buckets;

    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            required = true,
            converter = MomentOption.Resolved.class,
            description = MomentOption.PAST)
    private String moment = "";

    @Option(names = "--prefix", paramLabel = "PREFIX", description = "Only the keys that begin with this prefix.")
    private String prefix = "";

    @Option(names = "--key", paramLabel = "KEY", description = "Only this key.")
    private @Nullable String key;

    @Option(
            names = "--into",
            paramLabel = "NAME",
            description = "Copy the objects of the moment into this new bucket, and leave the old one as it is.")
    private @Nullable String into;

    @Mixin
    private final RollbackOptions options = new RollbackOptions();

    @Option(names = "--no-wait", description = "Return once the rollback has started.")
    private boolean noWait;

    @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.")
    private boolean yes;

    @Override
    public Integer call() throws AdminFailure, InterruptedException {
        Invocation admin = buckets.admin;
        Map<String, Object> order = Noun.given("to", moment, "prefix", prefix);
        if (key != null) {
            order.put("key", key);
        }
        if (into != null) {
            order.put("into", into);
        }
        options.addTo(order);
        try (AdminClient client = admin.client()) {
            RollbackPlan plan = RollbackPlan.ask(admin, client, bucket, order);
            if (!admin.printsJson()) {
                plan.print(admin, moment, into);
                if (into == null && plan.changesNothing()) {
                    admin.print("No object differs from that moment, so there is nothing to roll back.");
                    return 0;
                }
            } else if (options.dryRun) {
                admin.print(plan.total());
            }
            if (options.dryRun) {
                return 0;
            }
            if (!yes) {
                Confirmation.insist(admin, "Start the rollback?");
            }
            return new RollbackWatch(admin, client)
                    .report(client.post(order, "buckets", plan.total().exactName(), "rollback"), !noWait);
        }
    }
}
