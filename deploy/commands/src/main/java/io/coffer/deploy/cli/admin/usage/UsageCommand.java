package io.coffer.deploy.cli.admin.usage;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.usage.MonthlyStatement;
import io.coffer.gateway.api.admin.usage.MonthlyStatement.StatementLine;
import io.coffer.gateway.feature.usage.UsageRow;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.node.ArrayNode;

/** {@code coffer admin usage}. */
@Command(
        name = "usage",
        description = "Show the present usage of each bucket, and the total. Its commands report on periods.")
public final class UsageCommand extends Noun {
    private static final Columns<UsageRow> BY_TENANT =
            Columns.of(UsageRow.class).add("tenant", UsageRow::tenant);
    private static final Columns<UsageRow> BY_ACCOUNT = BY_TENANT.add("account", UsageRow::account);
    private static final Columns<UsageRow> BY_BUCKET = BY_ACCOUNT.add("bucket", UsageRow::bucket);
    private static final Columns<UsageRow> BY_TIME = Columns.of(UsageRow.class).add("start", UsageRow::start);

    private static final Columns<StatementLine> STATEMENT_LINES = Columns.of(StatementLine.class)
            .add("item", StatementLine::item)
            .add("policy", StatementLine::policy)
            .add("quantity", StatementLine::quantity)
            .add("unit", StatementLine::unit)
            .add("price", StatementLine::price)
            .add("amount", StatementLine::amount);

    @Option(names = "--accounts", description = "Sum the usage by account.")
    private boolean accounts;

    @Option(
            names = "--sort",
            paramLabel = "COLUMN",
            defaultValue = "name",
            description = "name, size or objects; the largest first. Default: name")
    private Usage.Order sort = Usage.Order.NAME;

    /** The options that all reports share. */
    static final class ReportOptions {
        @Option(names = "--tenant", paramLabel = "NAME", description = "Only for this tenant.")
        @Nullable
        String tenant;

        @Option(names = "--account", paramLabel = "NAME", description = "Only for the account with this name or id.")
        @Nullable
        String account;

        @Option(names = "--csv", description = "Print CSV.")
        boolean csv;
    }

    enum Level {
        TENANT,
        ACCOUNT,
        BUCKET;

        /** The columns that name the subject of a row. */
        Columns<UsageRow> columns() {
            return switch (this) {
                case TENANT -> BY_TENANT;
                case ACCOUNT -> BY_ACCOUNT;
                case BUCKET -> BY_BUCKET;
            };
        }
    }

    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            ArrayNode buckets = client.list(Map.of(), "usage");
            if (accounts) {
                Usage.printByAccount(admin, buckets, sort);
            } else {
                Usage.printByBucket(admin, buckets, sort);
            }
        }
        return 0;
    }

    @Command(name = "report", description = "Show the usage of each tenant, account or bucket in a period.")
    int report(
            @Mixin PeriodOptions period,
            @Mixin ReportOptions options,
            @Option(names = "--bucket", paramLabel = "NAME", description = "Only for this bucket.") @Nullable
                    String bucket,
            @Option(
                            names = "--by",
                            paramLabel = "LEVEL",
                            defaultValue = "bucket",
                            description = "tenant, account or bucket. Default: bucket")
                    Level by,
            @Option(names = "--top", paramLabel = "N", description = "Show only the N highest rows, up to 1000.")
                    @Nullable
                    String top,
            @Option(
                            names = "--order",
                            paramLabel = "FIGURE",
                            description = "The figure for --top: stored, requests or traffic. Default: stored")
                    @Nullable
                    String order)
            throws AdminFailure {
        Map<String, String> query = query(options, period, bucket);
        put(query, "by", by.name().toLowerCase(Locale.ROOT));
        put(query, "top", top);
        put(query, "order", order);
        Level selected = bucket != null ? Level.BUCKET : options.account != null ? Level.ACCOUNT : Level.TENANT;
        Level shown = by.compareTo(selected) > 0 ? by : selected;
        return options.csv ? export(query, "usage", "report.csv") : show(query, shown.columns(), "report");
    }

    @Command(name = "series", description = "Show the usage in each day or hour of a period.")
    int series(
            @Mixin PeriodOptions period,
            @Mixin ReportOptions options,
            @Option(names = "--bucket", paramLabel = "NAME", description = "Only for this bucket.") @Nullable
                    String bucket,
            @Option(names = "--step", paramLabel = "STEP", description = "hour or day. Default: day") @Nullable
                    String step)
            throws AdminFailure {
        Map<String, String> query = query(options, period, bucket);
        put(query, "step", step);
        return options.csv ? export(query, "usage", "series.csv") : show(query, BY_TIME, "series");
    }

    @Command(
            name = "statement",
            description = "Show a month's charges for each tenant, and for each account without a tenant.")
    int statement(
            @Option(names = "--month", paramLabel = "MONTH", defaultValue = "this", description = PeriodOptions.MONTH)
                    String month,
            @Mixin ReportOptions options)
            throws AdminFailure {
        Map<String, String> query = query(options);
        put(query, "month", month(month));
        if (options.csv) {
            return export(query, "statements.csv");
        }
        try (AdminClient client = admin.client()) {
            ArrayNode statements = client.list(query, "statements");
            if (admin.printsJson()) {
                admin.print(statements);
            } else if (statements.isEmpty()) {
                admin.print("There was no usage in " + query.get("month") + ".");
            } else {
                admin.print(Answers.readAll(MonthlyStatement.class, statements).stream()
                        .map(UsageCommand::text)
                        .collect(Collectors.joining("\n\n")));
            }
        }
        return 0;
    }

    private static String text(MonthlyStatement statement) {
        boolean isOfTenant = !statement.tenant().isEmpty();
        String kept = statement.keptPercent();
        return "%s of %s for the %s %s\n%sTotal: %s %s%s"
                .formatted(
                        statement.provisional() ? "Provisional statement" : "Statement",
                        statement.month(),
                        isOfTenant ? "tenant" : "account",
                        Table.printable(isOfTenant ? statement.tenant() : statement.account()),
                        STATEMENT_LINES.format(statement.lines()),
                        statement.total(),
                        statement.currency(),
                        kept.equals("0") ? "" : "\nRecovery windows account for " + kept + " % of the storage.");
    }

    private int show(Map<String, String> query, Columns<UsageRow> firstColumns, String route) throws AdminFailure {
        Columns<UsageRow> columns = firstColumns
                .bytes("stored", UsageRow::storedBytes)
                .optionalBytes("kept", UsageRow::keptBytes)
                .add("objects", UsageRow::objects)
                .add("reads", UsageRow::reads)
                .add("writes", UsageRow::writes)
                .add("lists", UsageRow::lists)
                .add("deletes", UsageRow::deletes)
                .bytes("bytes in", UsageRow::bytesIn)
                .bytes("bytes out", UsageRow::bytesOut)
                .optional("errors", UsageRow::errors);
        listPages(query, columns, "usage", route);
        if (!admin.printsJson()) {
            admin.print("\nThe period is from " + query.get("from") + " until " + query.get("to") + ".");
        }
        return 0;
    }

    private int export(Map<String, String> query, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.write(client.csv(query, path));
        }
        return 0;
    }

    private Map<String, String> query(ReportOptions options, PeriodOptions period, @Nullable String bucket) {
        Map<String, String> query = query(options);
        put(query, "bucket", bucket);
        try {
            PeriodOptions.Span span = period.resolve(InstantSource.system());
            put(query, "from", span.start().toString());
            put(query, "to", span.end().toString());
        } catch (IllegalArgumentException e) {
            throw misuse(String.valueOf(e.getMessage()));
        }
        return query;
    }

    private Map<String, String> query(ReportOptions options) {
        if (accounts || sort != Usage.Order.NAME) {
            throw misuse("--accounts and --sort apply only to the present usage; a report has --by, --top and --order");
        }
        if (options.csv && admin.printsJson()) {
            throw misuse("Give either --csv or --json");
        }
        Map<String, String> query = new LinkedHashMap<>();
        put(query, "tenant", options.tenant);
        put(query, "account", options.account);
        return query;
    }

    /** An unset variable in a script must not turn one customer's report into everybody's. */
    private void put(Map<String, String> query, String name, @Nullable String value) {
        if (value != null) {
            if (value.isBlank()) {
                throw misuse("--" + name + " is empty");
            }
            query.put(name, value.strip());
        }
    }
}
