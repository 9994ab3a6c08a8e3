package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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
            if (!admin.printsJson()) {
                printRuns(timeline);
            }
            if (unusual != null && !unusual.isEmpty()) {
                admin.print("\nUnusual losses:");
                admin.print(unusual, List.of("before", "losses", "lostBytes", "actors"));
            }
        }
        return 0;
    }

    /** The moment of a later step lies amid an attack that spans several steps, so this names the one before the first. */
    private void printRuns(JsonNode timeline) {
        Duration length = Duration.ofSeconds(timeline.path("stepSeconds").asLong(0));
        List<List<LossStep>> runs = new ArrayList<>();
        for (JsonNode item : timeline.path("steps")) {
            // The moment before a repair has the thief's data.
            if (item.path("losses").asLong(0) > 0
                    && !item.path("actor").asString("").equals(BucketActivity.ROLLBACK)) {
                LossStep step = new LossStep(
                        Instant.parse(item.path("time").asString("")),
                        Instant.parse(item.path("before").asString("")));
                if (runs.isEmpty() || !step.continues(runs.getLast().getLast(), length)) {
                    runs.add(new ArrayList<>());
                }
                runs.getLast().add(step);
            }
        }
        runs.stream()
                .filter(run -> run.size() > 1)
                .forEach(run -> buckets.admin.print(
                        "\nThe losses of the steps from %s to %s may belong together. The moment before all of them is %s."
                                .formatted(run.getFirst().start, run.getLast().start, run.getFirst().before)));
    }

    private record LossStep(Instant start, Instant before) {
        /** Whether it follows another step at once, and has losses in its first minute. */
        boolean continues(LossStep earlier, Duration length) {
            return earlier.start.plus(length).equals(start) && before.isBefore(start.plus(Duration.ofMinutes(1)));
        }
    }
}
