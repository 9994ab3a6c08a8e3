package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes.BucketTimeline;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes.TimelineStep;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes.UnusualLosses;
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

/** {@code coffer admin bucket timeline}. */
@Command(
        name = "timeline",
        description =
                "Show the writes and losses of a bucket with a recovery window, and the moment before the losses of each step.")
final class TimelineCommand implements Callable<Integer> {
    private static final Columns<TimelineStep> STEPS = Columns.of(TimelineStep.class)
            .add("time", TimelineStep::time)
            .add("writes", TimelineStep::writes)
            .bytes("written", TimelineStep::writtenBytes)
            .add("losses", TimelineStep::losses)
            .bytes("lost", TimelineStep::lostBytes)
            .add("before", TimelineStep::before)
            .add("actor", TimelineStep::actor);

    private static final Columns<UnusualLosses> UNUSUAL_LOSSES = Columns.of(UnusualLosses.class)
            .add("before", UnusualLosses::before)
            .add("losses", UnusualLosses::losses)
            .bytes("lost", UnusualLosses::lostBytes)
            .add("actors", UnusualLosses::actors);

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
            JsonNode answer = client.getWith(range, "buckets", bucket, "timeline");
            Invocation admin = buckets.admin;
            if (admin.printsJson()) {
                admin.print(answer);
                return 0;
            }
            BucketTimeline timeline = Answers.read(BucketTimeline.class, answer);
            admin.print(answer, timeline.steps(), STEPS);
            printRuns(timeline);
            if (!timeline.unusualLosses().isEmpty()) {
                admin.print("\nUnusual losses:");
                admin.write(UNUSUAL_LOSSES.format(timeline.unusualLosses()));
            }
        }
        return 0;
    }

    /** Prints the moment before each run of consecutive steps with losses. The moments of its later steps lie in the middle of the attack. */
    private void printRuns(BucketTimeline timeline) {
        Duration length = Duration.ofSeconds(timeline.stepSeconds());
        List<List<LossStep>> runs = new ArrayList<>();
        for (TimelineStep item : timeline.steps()) {
            // The losses of a rollback are left out, because the moment before them has the thief's data.
            if (item.losses() > 0 && !item.actor().equals(BucketActivity.ROLLBACK)) {
                LossStep step = new LossStep(Instant.parse(item.time()), Instant.parse(item.before()));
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
