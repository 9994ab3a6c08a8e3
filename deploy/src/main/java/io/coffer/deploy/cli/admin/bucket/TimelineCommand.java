package io.coffer.deploy.cli.admin.bucket;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin bucket timeline}. */
@Command(
        name = "timeline",
        description =
                "Show the writes and losses of a bucket with a recovery window, and the moment before the losses of each step.")
final class TimelineCommand implements Callable<Integer> {
    @ParentCommand
    @SuppressWarnings("NullAway.Init") // set by picocli before any command runs
    private Noun buckets;

    @Parameters(paramLabel = "BUCKET")
    private String bucket = "";

    @Option(
            names = "--from",
            paramLabel = "TIME",
            converter = MomentOption.OrDuration.class,
            description = MomentOption.PAST + " Default: the whole window")
    private String from = "";

    @Option(
            names = "--to",
            paramLabel = "TIME",
            converter = MomentOption.OrDuration.class,
            description = "The end. Default: now")
    private String to = "";

    @Option(
            names = "--step",
            paramLabel = "DURATION",
            description = "Whole minutes, such as 5m or 1d. The default depends on the range.")
    private String step = "";

    @Override
    public Integer call() throws AdminFailure {
        Map<String, Object> range = Noun.given("from", from, "to", to, "step", step);
        try (AdminClient client = buckets.admin.client()) {
            JsonNode timeline = client.getWith(range, "buckets", bucket, "timeline");
            Invocation admin = buckets.admin;
            JsonNode unusual = admin.printsJson() ? null : ((ObjectNode) timeline).remove("unusualLosses");
            admin.print(
                    timeline,
                    Map.of(
                            "steps",
                            List.of("time", "writes", "writtenBytes", "losses", "lostBytes", "before", "actor")));
            if (unusual != null && !unusual.isEmpty()) {
                admin.print("\nUnusual losses:");
                admin.print(unusual, List.of("before", "losses", "lostBytes", "actors"));
            }
        }
        return 0;
    }
}
