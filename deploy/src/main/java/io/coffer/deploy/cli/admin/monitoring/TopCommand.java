package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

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
            JsonNode top = client.getWith(query, "top");
            if (admin.printsJson()) {
                admin.print(top);
            } else if (once || !admin.terminal().isPresent()) {
                admin.write(text(top));
            } else {
                follow(client, query, top);
                return 0;
            }
            return InspectionCommands.requireComplete(top.path("omissions"));
        }
    }

    private void follow(AdminClient client, Map<String, Object> query, JsonNode first) throws AdminFailure {
        try {
            for (JsonNode top = first; ; top = client.getWith(query, "top")) {
                String missing = InspectionCommands.describe(top.path("omissions"));
                admin.write(CLEAR_SCREEN + text(top) + (missing.isEmpty() ? "" : "\nIncomplete: " + missing + "\n"));
                Thread.sleep(REFRESH);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private String text(JsonNode top) {
        String tables = table(top.path("keys"), "key")
                + table(top.path("addresses"), "address")
                + table(top.path("buckets"), "bucket")
                + table(top.path("disks"), "disk");
        return tables.isEmpty()
                ? "No request has ended in the last minute.\n"
                : "The last minute, by " + sort.toLowerCase(Locale.ROOT) + ":\n" + tables;
    }

    private static String table(JsonNode rows, String subject) {
        String account = subject.equals("address") ? "lastAccount" : "account";
        rows.forEach(row -> ((ObjectNode) row).set(subject, row.path("name")).set(account, row.path("account")));
        return rows.isEmpty()
                ? ""
                : "\n"
                        + Table.of(
                                rows,
                                List.of(
                                        subject,
                                        account + "?",
                                        "requests",
                                        "bytes",
                                        "errors",
                                        "meanMillis",
                                        "lastError?"));
    }
}
