package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.ToleranceText;
import java.util.List;
import java.util.StringJoiner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Shows the plan of a protection policy to people. */
final class PlanText {
    private PlanText() {}

    static String of(JsonNode plan) {
        StringBuilder text = new StringBuilder(Table.of(
                ((ObjectNode) plan.deepCopy()).remove(List.of("lacks", "losses", "siteLosses", "notes", "tolerance"))));
        if (plan.has("losses")) {
            JsonNode losses = plan.path("losses").deepCopy();
            losses.forEach(row -> ((ObjectNode) row)
                    .put("domain", ToleranceText.name(row.path("domain").asString(""), losses)));
            text.append("\nHow many domains of a healthy store may be lost at once, whichever they are:\n")
                    .append(Table.of(
                            losses,
                            List.of("domain", "present", "writes", "writesAsCopies", "reads", "rebuilds", "weakest")));
        }
        if (!plan.path("tolerance").isEmpty()) {
            text.append("\nHow many may fail now, while all data of the store stay readable:\n")
                    .append(ToleranceText.table(plan.path("tolerance")));
        }
        if (!plan.path("siteLosses").isEmpty()) {
            text.append("\nWhat continues in the other sites if one is lost:\n")
                    .append(Table.of(
                            plan.path("siteLosses"), List.of("site", "metadataMajority", "reads", "writes", "causes")));
        }
        plan.path("notes").forEach(note -> text.append('\n').append(note.asString("")));
        return text.toString().stripTrailing();
    }

    /** Describes in one line why the cluster is too small. */
    static String lacks(JsonNode plan) {
        StringJoiner lacks = new StringJoiner(". ", "the cluster is too small: ", "");
        plan.path("lacks").forEach(lack -> lacks.add(lack.asString("")));
        return lacks.toString();
    }
}
