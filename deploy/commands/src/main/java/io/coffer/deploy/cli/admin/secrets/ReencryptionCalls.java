package io.coffer.deploy.cli.admin.secrets;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.renewal.ReencryptionRoutes.ListedReencryption;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The calls and texts of {@code coffer admin secrets reencrypt}. */
record ReencryptionCalls(Invocation admin) {
    static final String QUESTION =
            "Encrypt all old objects again? That rewrites their data, and once a newer metadata backup is complete,"
                    + " earlier backups no longer restore them.";

    /** Starts the work without a question. Returns the exit code. */
    int start() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return print(client.post(Map.of(), "secrets", "reencrypt"));
        }
    }

    int status() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return print(client.get("secrets", "reencrypt"));
        }
    }

    private int print(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return 0;
        }
        ListedReencryption state = Answers.read(ListedReencryption.class, answer);
        admin.print("Encryption: " + state.summary() + ".");
        if (!state.problem().isEmpty()) {
            admin.print("Problem: " + state.problem());
        }
        return 0;
    }
}
