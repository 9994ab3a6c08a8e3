package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.gateway.api.admin.identity.EntityJson.FoundUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import java.util.HashMap;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin user}. */
@Command(name = "user", description = "The users of an account.", synopsisSubcommandLabel = "COMMAND")
public final class UserCommand extends Noun {
    private static final Columns<ListedUser> USERS = Columns.of(ListedUser.class)
            .add("name", ListedUser::name)
            .add("enabled", ListedUser::enabled)
            .add("operator", ListedUser::operator)
            .add("has password", ListedUser::hasPassword)
            .add("created", ListedUser::created)
            .optional("last sign in", ListedUser::lastSignIn);

    private static final Columns<FoundUser> FOUND_USERS = Columns.of(FoundUser.class)
            .add("name", FoundUser::name)
            .add("account", FoundUser::account)
            .add("tenant", FoundUser::tenant)
            .add("enabled", FoundUser::enabled)
            .add("operator", FoundUser::operator);

    @Command(name = "create", description = "Create a user without any rights.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send("POST", given("name", name, "description", description), account.path("users"));
    }

    @Command(name = "list", description = "List users.")
    int list(
            @Mixin AccountOption account,
            @Mixin PrefixOption prefix,
            @Option(names = "--operators", description = "Only users with an operator role.") boolean operators)
            throws AdminFailure {
        return listPages(prefix.and(flag("operators", operators)), USERS, account.path("users"));
    }

    @Command(name = "search", description = "List the users of all accounts.")
    int search(
            @Mixin PrefixOption prefix,
            @Option(
                            names = "--tenant",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Only users of this tenant.")
                    String tenant,
            @Option(names = "--operators", description = "Only users with an operator role.") boolean operators)
            throws AdminFailure {
        Map<String, Object> parameters = prefix.and(given("tenant", tenant));
        parameters.putAll(flag("operators", operators));
        return listPages(parameters, FOUND_USERS, "users");
    }

    @Command(name = "show", description = "Show a user and its policies.")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return get(account.path("users", name));
    }

    @Command(name = "disable", description = "Disable a user's keys, sessions and password.")
    int disable(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return submit("POST", account.path("users", name, "disable"));
    }

    @Command(name = "enable", description = "Enable a disabled user.")
    int enable(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return submit("POST", account.path("users", name, "enable"));
    }

    @Command(name = "delete", description = "Delete a user that has no keys.")
    int remove(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Option(names = "--force", description = "Delete its keys too.") boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the user " + name + account.phrase() + (force ? ", and its keys?" : "?"));
        return delete(force, account.path("users", name));
    }

    @Command(
            name = "password",
            description = "Set a user's password, which is read from the terminal or from standard input.")
    int password(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Option(
                            names = "--change",
                            description = "Read the current password first, as users must to change their own.")
                    boolean change,
            @Option(names = "--temporary", description = "The user must replace it at the next sign-in.")
                    boolean temporary,
            @Option(names = "--remove", description = "Remove the password.") boolean remove)
            throws AdminFailure {
        if (temporary && (change || remove)) {
            throw new AdminFailure("--temporary cannot be combined with --change or --remove");
        }
        if (remove) {
            return submit("DELETE", account.path("users", name, "password"));
        }
        if (change && OwnPassword.isMeant(admin, account.name(), name)) {
            return OwnPassword.change(admin);
        }
        PasswordPrompt prompt = new PasswordPrompt();
        String old = change ? prompt.readPresent() : "";
        Map<String, Object> body = new HashMap<>(given("password", prompt.readNew(), "oldPassword", old));
        if (temporary) {
            body.put("temporary", true);
        }
        return send("PUT", body, account.path("users", name, "password"));
    }

    @Command(name = "operator", description = "Set or remove a user's operator role.")
    int operator(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ROLE", description = "full, operations, read-only, tenant-admin or none.")
                    String role,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send("PUT", Map.of("role", role), account.path("users", name, "operator"));
    }

    @Command(
            name = "rebind",
            description = "After the LDAP directory was reloaded, bind users to the new entries that have their names.")
    int rebind(
            @Parameters(
                            paramLabel = "NAME",
                            arity = "0..1",
                            defaultValue = "",
                            description = "A user of the directory's account.")
                    String name,
            @Option(names = "--all", description = "All enabled users of that account.") boolean all)
            throws AdminFailure {
        if (name.isEmpty() != all) {
            throw new AdminFailure("give either NAME or --all");
        }
        return send("POST", all ? Map.of("all", true) : Map.of("user", name), "directory", "rebind");
    }

    @Command(name = "revoke-sessions", description = "Revoke all current sessions of a user.")
    int revokeSessions(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return submit("POST", account.path("users", name, "revoke-sessions"));
    }
}
