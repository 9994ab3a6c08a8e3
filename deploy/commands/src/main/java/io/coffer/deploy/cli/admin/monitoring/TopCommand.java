package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.feature.inspect.load.Load.Top;
import io.coffer.gateway.feature.inspect.load.LoadRow;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin top}. */
@Command(
        name = "top",
        description =
                "Rank the keys, addresses, buckets and disks of the last minute. At a terminal, it runs until Ctrl-C. A missing object or bucket is no error.")
public final class TopCommand extends Noun {
    private static final Duration REFRESH = Duration.ofSeconds(2);
    private static final String CLEAR_SCREEN = "\033[H\033[2J";

    @Option(
            names = "--sort",
            paramLabel = "FIGURE",
            description = "requests, bytes, errors or latency. Default: requests")
    private String sort = "requests";

    @Option(names = "--limit", paramLabel = "N", description = "The most rows of each ranking, up to 100. Default: 5")
    private int limit = 5;

    @Option(names = "--once", description = "Print the rankings once, as without a terminal.")
    private boolean once;

    @Override
    public Integer call() throws AdminFailure {
        Map<String, Object> query = given("sort", sort, "limit", Integer.toString(limit));
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.getWith(query, "top");
            Top top = Answers.read(Top.class, answer);
            if (admin.printsJson()) {
                admin.print(answer);
            } else if (once || !admin.terminal().isPresent()) {
                admin.write(text(top));
            } else {
                follow(client, query, top);
                return 0;
            }
            return InspectionCommands.requireComplete(top.omissions());
        }
    }

    private void follow(AdminClient client, Map<String, Object> query, Top first) throws AdminFailure {
        try {
            for (Top top = first; ; top = Answers.read(Top.class, client.getWith(query, "top"))) {
                String missing = InspectionCommands.describe(top.omissions());
                admin.write(CLEAR_SCREEN + text(top) + (missing.isEmpty() ? "" : "\nIncomplete: " + missing + "\n"));
                Thread.sleep(REFRESH);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String text(Top top) {
        String tables = table(top.keys(), "key")
                + table(top.addresses(), "address")
                + table(top.buckets(), "bucket")
                + table(top.disks(), "disk");
        return tables.isEmpty()
                ? "No request has ended in the last minute.\n"
                : "The last minute, by " + sort.toLowerCase(Locale.ROOT) + ":\n" + tables;
    }

    private static String table(List<LoadRow> rows, String subject) {
        return Columns.of(LoadRow.class)
                .add(subject, LoadRow::name)
                .optional(subject.equals("address") ? "last account" : "account", LoadRow::account)
                .add("requests", LoadRow::requests)
                .bytes("bytes", LoadRow::bytes)
                .add("errors", LoadRow::errors)
                .add("mean millis", LoadRow::meanMillis)
                .optional("last error", LoadRow::lastError)
                .paragraph(rows);
    }
}
