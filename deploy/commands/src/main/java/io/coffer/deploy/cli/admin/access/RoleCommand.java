package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedRole;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin role}. */
@Command(
        name = "role",
        description = "Roles, which grant rights for the duration of a session.",
        synopsisSubcommandLabel = "COMMAND")
public final class RoleCommand extends Noun {
    private static final Columns<ListedRole> COLUMNS = Columns.of(ListedRole.class)
            .add("name", ListedRole::name)
            .add("max session seconds", ListedRole::maxSessionSeconds)
            .add("description", ListedRole::description)
            .add("created", ListedRole::created);

    @Command(name = "create", description = "Create a role.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "Its trust policy; - for standard input.") String file,
            @Mixin AccountOption account,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send(
                "POST",
                given("name", name, "trustPolicy", TextFile.read(file, "policy"), "description", description),
                account.path("roles"));
    }

    @Command(name = "trust", description = "Replace the trust policy of a role.")
    int trust(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send(
                "PUT",
                Map.of("trustPolicy", TextFile.read(file, "policy")),
                account.path("roles", name, "trust-policy"));
    }

    @Command(name = "list", description = "List roles.")
    int list(@Mixin AccountOption account, @Mixin PrefixOption prefix) throws AdminFailure {
        return listPages(prefix.and(Map.of()), COLUMNS, account.path("roles"));
    }

    @Command(name = "show", description = "Show a role and its policies.")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return get(account.path("roles", name));
    }

    @Command(name = "revoke-sessions", description = "Revoke all current sessions of a role.")
    int revokeSessions(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return submit("POST", account.path("roles", name, "revoke-sessions"));
    }

    @Command(name = "delete", description = "Delete a role, which ends its sessions.")
    int delete(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the role " + name + account.phrase() + ", and end its sessions?");
        return submit("DELETE", account.path("roles", name));
    }
}
