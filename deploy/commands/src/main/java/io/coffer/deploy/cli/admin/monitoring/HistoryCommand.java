package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.monitoring.HistoryOperations.HistoryPoint;
import io.coffer.gateway.api.admin.monitoring.HistoryOperations.HistoryRange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin history}. */
@Command(name = "history", description = "Show requests, errors, bytes, latency and capacity over time.")
public final class HistoryCommand extends Noun {
    private static final Columns<HistoryPoint> COLUMNS = Columns.of(HistoryPoint.class)
            .add("time", HistoryPoint::time)
            .add("requests", HistoryPoint::requests)
            .add("client errors", HistoryPoint::clientErrors)
            .add("server errors", HistoryPoint::serverErrors)
            .bytes("received bytes", HistoryPoint::receivedBytes)
            .bytes("sent bytes", HistoryPoint::sentBytes)
            .add("p50 millis", HistoryPoint::p50Millis)
            .add("p99 millis", HistoryPoint::p99Millis)
            .bytes("used bytes", HistoryPoint::usedBytes)
            .bytes("total", HistoryPoint::totalBytes)
            .add("objects", HistoryPoint::objects);

    @Option(
            names = "--last",
            paramLabel = "DURATION",
            defaultValue = "1h",
            description = "The length of the range, up to 397d. Default: 1h")
    private String last = "";

    @Option(
            names = "--step",
            paramLabel = "DURATION",
            defaultValue = "",
            description = "The length of an interval. Default: 1min for up to a day, otherwise 1h")
    private String step = "";

    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode history = Objects.requireNonNull(client.ask("GET", Map.of("last", last, "step", step), "history"));
            List<HistoryPoint> points =
                    Answers.read(HistoryRange.class, history).points();
            admin.write(
                    admin.printsJson()
                            ? JsonMapper.shared().writeValueAsString(points) + '\n'
                            : COLUMNS.format(points));
        }
        return 0;
    }
}
