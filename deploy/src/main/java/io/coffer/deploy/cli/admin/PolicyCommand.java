package io.coffer.deploy.cli.admin;

import java.util.List;
import java.util.Map;
import java.util.Objects;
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
        mixinStandardHelpOptions = true,
        synopsisSubcommandLabel = "COMMAND")
final class PolicyCommand extends Noun {
    /** Whom a policy is attached to. */
    static final class Holder {
        @Option(names = "--user", paramLabel = "NAME", required = true)
        private @Nullable String user;

        @Option(names = "--group", paramLabel = "NAME", required = true)
        private @Nullable String group;

        @Option(names = "--role", paramLabel = "NAME", required = true)
        private @Nullable String role;

        String[] path(AccountOption account, String policy) {
            if (user != null) {
                return account.path("users", user, "policies", policy);
            }
            return group != null
                    ? account.path("groups", group, "policies", policy)
                    : account.path("roles", Objects.requireNonNull(role), "policies", policy);
        }
    }

    @Command(name = "create", description = "Create a policy.", mixinStandardHelpOptions = true)
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Mixin AccountOption account,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description)
            throws AdminFailure {
        return send(
                "POST",
                given("name", name, "document", PolicyFile.read(file), "description", description),
                account.path("policies"));
    }

    @Command(name = "update", description = "Replace the document of a policy.", mixinStandardHelpOptions = true)
    int update(
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "FILE", description = "The document; - for standard input.") String file,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send("PUT", Map.of("document", PolicyFile.read(file)), account.path("policies", name));
    }

    @Command(name = "list", description = "List policies.", mixinStandardHelpOptions = true)
    int list(
            @Mixin AccountOption account,
            @Option(names = "--built-in", description = "List the built-in policies.") boolean builtIn)
            throws AdminFailure {
        return listPages(flag("builtIn", builtIn), List.of("name", "arn", "description"), account.path("policies"));
    }

    @Command(name = "show", description = "Show a policy with its document.", mixinStandardHelpOptions = true)
    int show(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return get(account.path("policies", name));
    }

    @Command(
            name = "attach",
            description = "Attach a policy to a user, group or role.",
            mixinStandardHelpOptions = true)
    int attach(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return tell("PUT", holder.path(account, name));
    }

    @Command(
            name = "detach",
            description = "Detach a policy from a user, group or role.",
            mixinStandardHelpOptions = true)
    int detach(
            @Parameters(paramLabel = "NAME") String name,
            @ArgGroup(multiplicity = "1") Holder holder,
            @Mixin AccountOption account)
            throws AdminFailure {
        return tell("DELETE", holder.path(account, name));
    }

    @Command(name = "delete", description = "Delete a policy that is not attached.", mixinStandardHelpOptions = true)
    int delete(@Parameters(paramLabel = "NAME") String name, @Mixin AccountOption account) throws AdminFailure {
        return tell("DELETE", account.path("policies", name));
    }
}
