package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.identity.EntityJson.CheckedPolicy;
import io.coffer.gateway.api.admin.identity.EntityJson.ListedPolicy;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin policy}. */
@Command(
        name = "policy",
        description = "Access policies of users, groups and roles. See 'protection' for the redundancy of data.",
        synopsisSubcommandLabel = "COMMAND")
public final class PolicyCommand extends Noun {
    private static final String INLINE = "inline-policies";

    private static final Columns<ListedPolicy> COLUMNS = Columns.of(ListedPolicy.class)
            .add("name", ListedPolicy::name)
            .add("arn", ListedPolicy::arn)
            .add("description", ListedPolicy::description);

    /** The user, group or role that a policy is attached to. */
    static final class Holder {
        @Option(names = "--user", paramLabel = "NAME", required = true)
        private @Nullable String user;

        @Option(names = "--group", paramLabel = "NAME", required = true)
        private @Nullable String group;

        @Option(names = "--role", paramLabel = "NAME", required = true)
        private @Nullable String role;

        String[] path(AccountOption account, String... inside) {
            Stream<String> holder = user != null
                    ? Stream.of("users", user)
                    : group != null ? Stream.of("groups", group) : Stream.of("roles", Objects.requireNonNull(role));
            return account.path(Stream.concat(holder, Stream.of(inside)).toArray(String[]::new));
        }
    }

    /** The user or role that a permissions boundary limits. */
    static final class Bounded {
        @Option(names = "--user", paramLabel = "NAME", required = true)
        private @Nullable String user;

        @Option(names = "--role", paramLabel = "NAME", required = true)
        private @Nullable String role;

        String list() {
            return user != null ? "users" : "roles";
        }

        String name() {
            return user != null ? user : Objects.requireNonNull(role);
        }
    }

    @Command(name = "check", description = "Check a document without storing it. A fault is an error.")
    int check(
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Option(names = "--trust", description = "Check it as a role's trust policy.") boolean trust)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            Map<String, ?> question = Map.of("document", TextFile.read(file, "policy"), "trust", trust);
            CheckedPolicy result = Answers.read(CheckedPolicy.class, client.post(question, "policies", "check"));
            if (!result.valid()) {
                throw new AdminFailure(result.fault());
            }
            result.hints().forEach(admin::warn);
        }
        return 0;
    }

    @Command(name = "create", description = "Create a policy.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Mixin AccountOption account,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send(
                "POST",
                given("name", name, "document", TextFile.read(file, "policy"), "description", description),
                account.path("policies"));
    }

    @Command(name = "update", description = "Replace the document of a policy.")
    int update(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send("PUT", Map.of("document", TextFile.read(file, "policy")), account.path("policies", name));
    }

    @Command(name = "list", description = "List policies.")
    int list(
            @Mixin AccountOption account,
            @Mixin PrefixOption prefix,
            @Option(names = "--built-in", description = "List the built-in policies.") boolean builtIn)
            throws AdminFailure {
        return listPages(prefix.and(flag("builtIn", builtIn)), COLUMNS, account.path("policies"));
    }

    @Command(name = "show", description = "Show a policy with its document.")
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return get(account.path("policies", name));
    }

    @Command(name = "attach", description = "Attach a policy to a user, group or role.")
    int attach(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return submit("PUT", holder.path(account, "policies", name));
    }

    @Command(name = "detach", description = "Detach a policy from a user, group or role.")
    int detach(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return removeFrom(
                holder.path(account),
                "the policy was not attached there, so nothing has changed. It may be an inline policy, or come from a group",
                holder.path(account, "policies", name));
    }

    @Command(name = "put-inline", description = "Create or replace an inline policy of a user, group or role.")
    int putInline(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send("PUT", Map.of("document", TextFile.read(file, "policy")), holder.path(account, INLINE, name));
    }

    @Command(name = "show-inline", description = "Show an inline policy with its document.")
    int showInline(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return get(holder.path(account, INLINE, name));
    }

    @Command(name = "delete-inline", description = "Delete an inline policy.")
    int deleteInline(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the inline policy " + name + account.phrase() + "?");
        return submit("DELETE", holder.path(account, INLINE, name));
    }

    @Command(name = "set-boundary", description = "Make a policy the permissions boundary of a user or role.")
    int setBoundary(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Bounded holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return submit("PUT", account.path(holder.list(), holder.name(), "boundary", name));
    }

    @Command(name = "remove-boundary", description = "Remove the permissions boundary of a user or role.")
    int removeBoundary(@ArgGroup(multiplicity = "1") Bounded holder, @Mixin AccountOption account) throws AdminFailure {
        return submit("DELETE", account.path(holder.list(), holder.name(), "boundary"));
    }

    @Command(name = "delete", description = "Delete a policy that is not attached.")
    int delete(
            @Parameters(paramLabel = "NAME") String name,
            @Mixin AccountOption account,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the policy " + name + account.phrase() + "?");
        return submit("DELETE", account.path("policies", name));
    }
}
