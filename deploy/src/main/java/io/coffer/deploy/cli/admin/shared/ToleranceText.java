package io.coffer.deploy.cli.admin.shared;

import io.coffer.gateway.api.admin.monitoring.ToleratedFailures;
import io.coffer.gateway.feature.durability.Tolerance;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;

/** Shows people how many failures the store tolerates now, alike in all commands. */
public final class ToleranceText {
    private ToleranceText() {}

    /** @param rows the member {@code tolerance} of an answer */
    public static String table(JsonNode rows) {
        ArrayNode shown = JsonNodeFactory.instance.arrayNode();
        for (ToleratedFailures row : read(rows)) {
            shown.addObject()
                    .put("domain", name(row.domain(), rows))
                    .put("present", row.present())
                    .put("toleratedFailures", row.failures())
                    .put("reason", row.reason());
        }
        return Table.of(shown, List.of("domain", "present", "toleratedFailures", "reason?"));
    }

    /** A phrase such as {@code 2 data drives, or 1 system disk, or 1 host}. */
    public static String line(JsonNode rows) {
        return read(rows).stream()
                .filter(row -> row.present() > 1 || row.domain().endsWith("disk"))
                .map(row -> row.failures() + " " + name(row.domain(), rows) + (row.failures() == 1 ? "" : "s"))
                .collect(Collectors.joining(", or "));
    }

    /** The disks are called data drives where system disks have a row too. */
    public static String name(String domain, JsonNode rows) {
        boolean isApart = rows.valueStream()
                .anyMatch(row -> row.path("domain").asString("").equals(Tolerance.SYSTEM_DISK));
        return isApart && domain.equals("disk") ? "data drive" : domain;
    }

    private static List<ToleratedFailures> read(JsonNode rows) {
        return rows.valueStream()
                .map(row -> JsonMapper.shared().treeToValue(row, ToleratedFailures.class))
                .toList();
    }
}
