package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Table;
import io.coffer.deploy.cli.admin.shared.ToleranceText;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.storage.PlanOperations.Plan;
import io.coffer.gateway.feature.durability.Losses;
import io.coffer.gateway.feature.durability.SiteLoss;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Shows the plan of a protection policy to people. */
final class PlanText {
    private static final Columns<SiteLoss> SITE_LOSSES = Columns.of(SiteLoss.class)
            .add("site", SiteLoss::site)
            .add("metadata majority", SiteLoss::metadataMajority)
            .add("reads", SiteLoss::reads)
            .add("writes", SiteLoss::writes)
            .add("causes", SiteLoss::causes);

    private PlanText() {}

    static String of(JsonNode answer) {
        Plan plan = Answers.read(Plan.class, answer);
        StringBuilder text =
                new StringBuilder(Table.of(answer.deepCopy().asObject().removeIf(JsonNode::isArray)));
        if (plan.losses() != null) {
            text.append("\nHow many domains of a healthy store may be lost at once, whichever they are:\n")
                    .append(table(plan.losses()));
        }
        if (plan.tolerance() != null && !plan.tolerance().isEmpty()) {
            text.append("\nHow many may fail now, while all data of the store stay readable:\n")
                    .append(ToleranceText.table(plan.tolerance()));
        }
        if (plan.siteLosses() != null && !plan.siteLosses().isEmpty()) {
            text.append("\nWhat continues in the other sites if one is lost:\n")
                    .append(SITE_LOSSES.format(plan.siteLosses()));
        }
        if (plan.notes() != null) {
            plan.notes().forEach(note -> text.append('\n').append(note));
        }
        return text.toString().stripTrailing();
    }

    private static String table(List<Losses> losses) {
        List<String> domains = losses.stream().map(Losses::domain).toList();
        return Columns.of(Losses.class)
                .add("domain", row -> ToleranceText.name(row.domain(), domains))
                .add("present", Losses::present)
                .add("writes", Losses::writes)
                .add("writes as copies", Losses::writesAsCopies)
                .add("reads", Losses::reads)
                .add("rebuilds", Losses::rebuilds)
                .add("weakest", Losses::weakest)
                .format(losses);
    }
}
