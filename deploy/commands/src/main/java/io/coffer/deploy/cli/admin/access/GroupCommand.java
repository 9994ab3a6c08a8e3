package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUser;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedUserGroup;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin group}. */
@Command(
        name = "group",
        description = "Groups, whose policies apply to their members.",
        synopsisSubcommandLabel = "COMMAND")
public final class GroupCommand extends Noun {
    private static final Columns<ListedUserGroup> GROUPS = Columns.of(ListedUserGroup.class)
            .add("name", ListedUserGroup::name)
            .add("enabled", ListedUserGroup::enabled)
            .add("description", ListedUserGroup::description)
            .add("created", ListedUserGroup::created);

    private static final Columns<ListedUser> MEMBERS = Columns.of(ListedUser.class)
            .add("name", ListedUser::name)
            .add("enabled", ListedUser::enabled)
            .add("created", ListedUser::created);

    @Command(name = "create", description = "Create a group.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send("POST", given("name", name, "description", description), account.path("groups"));
    }

    @Command(name = "list", description = "List groups.")
    int list(@Mixin AccountOption account, @Mixin PrefixOption prefix) throws AdminFailure {
        return listPages(prefix.and(Map.of()), GROUPS, account.path("groups"));
    }

    @Command(name = "show", description = "Show a group and its policies.")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return get(account.path("groups", name));
    }

    @Command(name = "members", description = "List the members of a group.")
    int members(@Parameters(paramLabel = "GROUP") String group, @Mixin AccountOption account) throws AdminFailure {
        return listPages(Map.of(), MEMBERS, account.path("groups", group, "members"));
    }

    @Command(name = "add", description = "Add a user to a group.")
    int add(
            @Parameters(paramLabel = "GROUP") String group,
            @Parameters(paramLabel = "USER") String user,
            @Mixin AccountOption account)
            throws AdminFailure {
        return submit("PUT", account.path("groups", group, "members", user));
    }

    @Command(name = "remove", description = "Remove a user from a group.")
    int remove(
            @Parameters(paramLabel = "GROUP") String group,
            @Parameters(paramLabel = "USER") String user,
            @Mixin AccountOption account)
            throws AdminFailure {
        return removeFrom(
                account.path("users", user),
                "the user was not a member of this group, so nothing has changed",
                account.path("groups", group, "members", user));
    }

    @Command(name = "delete", description = "Delete a group that has no members.")
    int delete(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the group " + name + account.phrase() + "?");
        return submit("DELETE", account.path("groups", name));
    }
}
