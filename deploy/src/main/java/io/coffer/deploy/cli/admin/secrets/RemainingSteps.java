package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.renewal.Renewal;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The end of {@code coffer admin secrets renew}: the result, and the work that is left to the operator. */
record RemainingSteps(Invocation admin, SavedKeys keys, ListedRenewal renewal) {

    void report() {
        List<String> steps = steps();
        if (admin.printsJson()) {
            ObjectNode result = JsonMapper.shared()
                    .createObjectNode()
                    .put("file", keys.file().getPath());
            result.set("renewal", JsonMapper.shared().valueToTree(renewal));
            steps.forEach(result.putArray("remaining")::add);
            admin.print(result);
            return;
        }
        admin.print("The secrets are renewed. These steps remain:");
        for (int i = 0; i < steps.size(); i++) {
            admin.print("  " + (i + 1) + ". " + steps.get(i));
        }
    }

    private List<String> steps() {
        List<String> steps = new ArrayList<>();
        steps.add("Store %s away from the store, and delete it here. It has the new root key%s."
                .formatted(keys.file(), keys.hasRecoveryKey() ? " and recovery key" : ""));
        if (renewal.scope() == Renewal.Scope.CLUSTER) {
            steps.add("Give clients the new authority, and then run 'coffer admin certificate switch'.");
        }
        if (!renewal.leftOut().isEmpty()) {
            steps.add(RenewalText.leftOut(renewal));
        }
        return steps;
    }
}
