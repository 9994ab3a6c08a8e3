package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.api.admin.session.SessionOperations.BrowserSession;
import java.util.List;
import java.util.Map;

/** The change of the caller's own password. With a fresh one-time code, it needs no approval. */
final class OwnPassword {
    private OwnPassword() {}

    /**
     * Whether the account and the user name the caller.
     *
     * @param user empty for the account's root
     */
    static boolean isMeant(Invocation admin, String account, String user) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            Sender caller = client.get(Sender.class, "whoami");
            return caller.user().equalsIgnoreCase(user)
                    && List.of(AdminScopeCheck.OWN_ACCOUNT, caller.account(), caller.accountId())
                            .contains(account);
        }
    }

    static int change(Invocation admin) throws AdminFailure {
        PasswordPrompt prompt = new PasswordPrompt();
        Map<String, Object> change = Noun.given("oldPassword", prompt.readPresent(), "password", prompt.readNew());
        try (AdminClient client = admin.client()) {
            boolean enrolled =
                    client.get(BrowserSession.class, "session").secondFactor().enrolled();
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
