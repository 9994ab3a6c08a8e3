package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.common.unit.Durations;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.StringNode;

/** {@code coffer admin trace}. Requests go to standard output, and notes about gaps to standard error. */
@Command(
        name = "trace",
        description = "Show the S3 requests of all gateways as they end. --json prints one object for each line.")
public final class TraceCommand implements Callable<Integer> {
    private static final Duration POLL = Duration.ofMillis(500);

    @ParentCommand
    private Invocation admin;

    @Spec
    private CommandSpec spec;

    @Option(names = "--bucket", paramLabel = "NAME", description = "Only the requests for this bucket.")
    private String bucket = "";

    @Option(names = "--errors", description = "Only the requests that were refused or have failed.")
    private boolean errors;

    @Option(
            names = "--slow",
            paramLabel = "DURATION",
            arity = "0..1",
            fallbackValue = "1s",
            description = "Only the requests that took at least this long; 1s without a value.")
    private String slow = "";

    @Option(names = "--text", paramLabel = "PART", description = "A part of any name, id, address, status or reason.")
    private String text = "";

    @Option(names = "--limit", paramLabel = "N", description = "End after this many requests.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--for", paramLabel = "DURATION", description = "End after this time. Default: at Ctrl-C")
    private String duration = "";

    /** The trouble that was reported last, which is not repeated. */
    private String trouble = "";

    @Override
    public Integer call() throws AdminFailure, InterruptedException {
        if (limit < 1) {
            throw new ParameterException(spec.commandLine(), "--limit must be at least 1");
        }
        long nanos = duration.isEmpty() ? Long.MAX_VALUE : parsedDuration().toNanos();
        Map<String, Object> query = Noun.given("bucket", bucket, "slow", slow, "text", text);
        query.putAll(Noun.flag("errors", errors));
        try (AdminClient client = admin.client()) {
            query.put("after", client.post(Map.of(), "trace").path("next").asString(""));
            long began = System.nanoTime();
            boolean more = poll(client, query);
            note("following the requests of all gateways");
            PrintWriter out = spec.commandLine().getOut();
            while (limit > 0 && System.nanoTime() - began < nanos && !out.checkError()) {
                Thread.sleep(more ? Duration.ZERO : POLL);
                more = pollPatiently(client, query);
            }
        }
        return 0;
    }

    private Duration parsedDuration() {
        try {
            return Duration.ofNanos(Durations.parse(duration).toNanos());
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new ParameterException(spec.commandLine(), "--for must be a duration such as 30s or 5min");
        }
    }

    /** A trace outlasts the restart of the gateway that it calls, and a change of leader. */
    private boolean pollPatiently(AdminClient client, Map<String, Object> query) throws AdminFailure {
        try {
            return poll(client, query);
        } catch (AdminFailure e) {
            if (Stream.of("", "ServiceUnavailable", "SlowDown").noneMatch(e.code()::equals)) {
                throw e;
            }
            report(e.getMessage() + "; trying again");
            return false;
        }
    }

    /** Prints one batch and advances the cursor. Returns whether more requests are ready. */
    private boolean poll(AdminClient client, Map<String, Object> query) throws AdminFailure {
        JsonNode batch = client.getWith(query, "trace");
        query.put("after", batch.path("next").asString(""));
        StringBuilder lines = new StringBuilder();
        for (JsonNode request : batch.path("items").valueStream().limit(limit).toList()) {
            lines.append(admin.printsJson() ? request.toString() : line(request))
                    .append('\n');
            limit--;
        }
        admin.write(lines.toString());
        if (batch.path("missed").asLong(0) > 0) {
            note(batch.path("missed").asLong(0) + " requests ended too fast to be examined");
        }
        report(InspectionCommands.describe(batch.path("omissions")));
        return batch.path("more").asBoolean(false);
    }

    private String line(JsonNode request) {
        String line = "%-24s %s %s %s %s %s %s %s ms, %s in, %s out"
                .formatted(Stream.of(
                                "time",
                                "node",
                                "from",
                                "account",
                                "status",
                                "operation",
                                "target",
                                "millis",
                                "receivedBytes",
                                "sentBytes")
                        .map(name -> Table.text(name, request.path(name)))
                        .toArray());
        JsonNode why = slow.isEmpty() ? request.path("why") : StringNode.valueOf(InspectionCommands.whySlow(request));
        return why.asString("").isEmpty() ? line : line + ": " + Table.text("why", why);
    }

    private void report(String current) {
        if (!current.equals(trouble)) {
            trouble = current;
            note(current.isEmpty() ? "all gateways answer again" : current);
        }
    }

    private void note(String sentence) {
        PrintWriter err = spec.commandLine().getErr();
        err.println(sentence);
        err.flush();
    }
}
