package io.coffer.deploy.cli.admin.shared;

import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.feature.durability.Tolerance;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the number of failures that the store tolerates now, in the same words for all commands. */
public final class ToleranceText {
    private ToleranceText() {}

    public static String table(List<ToleratedFailures> rows) {
        return Columns.of(ToleratedFailures.class)
                .add("domain", row -> name(row, rows))
                .add("present", ToleratedFailures::present)
                .add("tolerated failures", ToleratedFailures::failures)
                .optional("reason", ToleratedFailures::reason)
                .format(rows);
    }

    /** A phrase such as {@code 2 data drives, or 1 system disk, or 1 host}. */
    public static String line(List<ToleratedFailures> rows) {
        return rows.stream()
                .filter(row -> row.present() > 1 || row.domain().endsWith("disk"))
                .map(row -> row.failures() + " " + name(row, rows) + (row.failures() == 1 ? "" : "s"))
                .collect(Collectors.joining(", or "));
    }

    /** The name of one of the failure domains of a table. Disks are called data drives if the table also has system disks. */
    public static String name(String domain, List<String> domains) {
        return domain.equals("disk") && domains.contains(Tolerance.SYSTEM_DISK) ? "data drive" : domain;
    }

    private static String name(ToleratedFailures row, List<ToleratedFailures> rows) {
        return name(row.domain(), rows.stream().map(ToleratedFailures::domain).toList());
    }
}
