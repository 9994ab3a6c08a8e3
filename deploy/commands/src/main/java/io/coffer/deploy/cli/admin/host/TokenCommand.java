package io.coffer.deploy.cli.admin.host;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.hardware.TokenOperations.CreatedToken;
import io.coffer.gateway.api.admin.hardware.TokenOperations.ListedToken;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin token}. */
@Command(name = "token", description = "Tokens with which nodes and hosts join.", synopsisSubcommandLabel = "COMMAND")
public final class TokenCommand extends Noun {
    @Command(name = "create", description = "Create a token. It is shown only once.")
    int create(
            @Option(
                            names = "--role",
                            paramLabel = "ROLE",
                            required = true,
                            description =
                                    "The node's role: gateway, metaserver, dataserver or host. With host, the token admits any number of hosts through 'coffer join'.")
                    String role,
            @Option(
                            names = "--ttl",
                            paramLabel = "TIME",
                            defaultValue = "1h",
                            description = "How long the token is valid. Default: ${DEFAULT-VALUE}")
                    String ttl,
            @Option(
                            names = "--bare",
                            description =
                                    "Print only the token, in the form that node.token-file expects, or the join line of a host token.")
                    boolean bare)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode made = client.post(Map.of("role", role, "ttl", ttl), "tokens");
            if (bare) {
                CreatedToken created = Answers.read(CreatedToken.class, made);
                admin.print(created.joinLine().isEmpty() ? created.token() : created.joinLine());
            } else {
                admin.print(made);
            }
        }
        return 0;
    }

    @Command(name = "list", description = "List tokens, without their secrets.")
    int list() throws AdminFailure {
        return listByHost(
                "tokens",
                names -> Columns.of(ListedToken.class)
                        .add("id", ListedToken::id)
                        .add("role", ListedToken::role)
                        .add("state", ListedToken::state)
                        .optional("node", token -> names.node(token.nodeId()))
                        .add("expires", ListedToken::expires));
    }

    @Command(name = "delete", description = "Revoke a token.")
    int delete(@Parameters(paramLabel = "ID") String id, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Revoke the token " + id + "?");
        return submit("DELETE", "tokens", id);
    }
}
