package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** The change of the caller's own password. With a fresh one-time code, it needs no approval. */
final class OwnPassword {
    private OwnPassword() {}

    /** @param user empty for the account's root */
    static boolean isMeant(Invocation admin, String account, String user) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode caller = client.get("whoami");
            return caller.path("user").asString("").equalsIgnoreCase(user)
                    && List.of(
                                    AdminScopeCheck.OWN_ACCOUNT,
                                    caller.path("account").asString(""),
                                    caller.path("accountId").asString(""))
                            .contains(account);
        }
    }

    static int change(Invocation admin) throws AdminFailure {
        PasswordPrompt prompt = new PasswordPrompt();
        Map<String, Object> change = Noun.given("oldPassword", prompt.readPresent(), "password", prompt.readNew());
        try (AdminClient client = admin.client()) {
            boolean enrolled =
                    client.get("session").at("/secondFactor/enrolled").asBoolean(false);
            var _ = admin.sessions().untilAccepted(() -> {
                if (enrolled) {
                    change.put("oneTimeCode", admin.sessions().code("One-time code"));
                }
                return client.sendWith("PUT", Map.of(), change, "password");
            });
        }
        return 0;
    }
}
