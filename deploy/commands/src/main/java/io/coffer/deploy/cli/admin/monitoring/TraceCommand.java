package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.common.unit.Durations;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.inspect.TraceOperations.TraceBatch;
import io.coffer.gateway.api.admin.inspect.TraceOperations.TraceStart;
import io.coffer.gateway.feature.inspect.RecentRequest;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.Spec;
import tools.jackson.databind.JsonNode;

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
            TraceStart start = client.post(TraceStart.class, Map.of(), "trace");
            query.put("after", start.next());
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

    /** Polls, and only reports a transient failure, so that a trace survives the restart of its gateway and a change of leader. */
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
        JsonNode answer = client.getWith(query, "trace");
        TraceBatch batch = Answers.read(TraceBatch.class, answer);
        query.put("after", batch.next());
        Stream<String> all = admin.printsJson()
                ? Answers.items(answer).valueStream().map(JsonNode::toString)
                : batch.items().stream().map(this::line);
        List<String> lines = all.limit(limit).toList();
        limit -= lines.size();
        admin.write(lines.stream().map(line -> line + '\n').collect(Collectors.joining()));
        if (batch.missed() > 0) {
            note(batch.missed() + " requests ended too fast to be examined");
        }
        report(InspectionCommands.describe(batch.omissions()));
        return batch.more();
    }

    private String line(RecentRequest request) {
        String line = "%-24s %s %s %s %s %s %s %s ms, %s in, %s out"
                .formatted(
                        Table.printable(request.time()),
                        Table.printable(request.node()),
                        Table.printable(request.from()),
                        Table.printable(request.account()),
                        request.status(),
                        Table.printable(request.operation()),
                        Table.printable(request.target()),
                        request.millis(),
                        Table.size(request.receivedBytes()),
                        Table.size(request.sentBytes()));
        String why = slow.isEmpty() ? request.why() : InspectionCommands.whySlow(request);
        return why.isEmpty() ? line : line + ": " + Table.printable(why);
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
