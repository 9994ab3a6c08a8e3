package io.coffer.deploy.cli.admin.bucket;

import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.Durations;
import io.coffer.common.unit.Moments;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ShownWindow;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin bucket window}. */
@Command(
        name = "window",
        description =
                "Show, set or purge the recovery window, which keeps all that is deleted or overwritten in a bucket.")
final class WindowCommand implements Callable<Integer> {
    @ParentCommand
    private Noun buckets;

    @Parameters(index = "0", paramLabel = "BUCKET")
    private String bucket = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "LENGTH",
            description =
                    "A duration such as 14d; off for none. A shorter window applies only after the present length has passed.")
    private @Nullable String length;

    @Option(names = "--purge", description = "Give up the kept versions permanently. It needs an approval.")
    private boolean purge;

    @Option(
            names = "--until",
            paramLabel = "TIME",
            converter = MomentOption.Fixed.class,
            description =
                    "With --purge, keep the versions that were removed after this time, or after this day began in UTC.")
    private @Nullable String until;

    @Mixin
    private Confirmation confirmation = new Confirmation();

    /** The lines that describe a window to a person. */
    private record Description(
            String bucket,
            String window,
            String earliest,
            long keptVersions,
            long keptBytes,
            String deleted,
            String warning) {}

    @Override
    public Integer call() throws AdminFailure {
        Invocation admin = buckets.admin;
        if (purge ? length != null : until != null) {
            throw new AdminFailure("--until needs --purge, and --purge takes no length");
        }
        if (purge) {
            confirmation.ask(
                    admin,
                    "Give up the versions that the recovery window of " + bucket + " keeps"
                            + (until == null ? "" : " from before " + Moments.describe(until, ZoneId.systemDefault()))
                            + "? They cannot be recovered afterwards.");
            return buckets.send(
                    "POST", until == null ? Map.of() : Map.of("until", until), "buckets", bucket, "window", "purge");
        }
        try (AdminClient client = admin.client()) {
            if (length != null) {
                JsonNode changed =
                        client.sendWith("PUT", Map.of(), Map.of("length", length), "buckets", bucket, "window");
                long returning = Answers.read(ShownWindow.class, changed).returningBytes();
                if (returning > 0) {
                    admin.warn("about " + DataSize.ofBytes(returning).rounded() + " now come back from remote tiers");
                }
            }
            JsonNode window = client.get("buckets", bucket, "window");
            if (admin.printsJson()) {
                admin.print(window);
            } else {
                describe(admin, Answers.read(ShownWindow.class, window));
            }
        }
        return 0;
    }

    private static void describe(Invocation admin, ShownWindow window) {
        admin.printWithoutEmptyTexts(JsonMapper.shared()
                .valueToTree(new Description(
                        window.bucket(),
                        span(window.lengthSeconds()),
                        window.earliest(),
                        window.keptVersions(),
                        window.keptBytes(),
                        window.deleted(),
                        window.warning())));
        String from = window.nextLengthFrom();
        if (!from.isEmpty()) {
            admin.print(
                    !window.deleted().isEmpty()
                            ? "\nThe bucket is kept until about " + from + "."
                            : "\nThe change to %s waits until about %s, because no single key can give up kept data early.\nUntil then the window stays at %s. Setting that length again withdraws the change."
                                    .formatted(span(window.nextLengthSeconds()), from, span(window.lengthSeconds())));
        }
    }

    static String span(long seconds) {
        return seconds == 0
                ? "off"
                : Durations.print(Duration.ofSeconds(seconds)).replace(" ", "");
    }
}
