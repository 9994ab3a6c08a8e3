package io.coffer.deploy.cli.admin.access;

import io.coffer.common.metadata.identity.OperatorRole;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.identity.EntityJson.ShownUser;
import io.coffer.gateway.api.admin.key.KeyJson.CreatedKey;
import io.coffer.gateway.api.admin.key.KeyJson.ListedKey;
import io.coffer.gateway.api.admin.key.KeyJson.ReportedKey;
import io.coffer.gateway.api.admin.route.Sender;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code coffer admin key}. */
@Command(name = "key", description = "The access keys of accounts and users.", synopsisSubcommandLabel = "COMMAND")
public final class KeyCommand extends Noun {
    private static final Columns<ListedKey> KEYS = Columns.of(ListedKey.class)
            .add("access key", ListedKey::accessKey)
            .add("account id", ListedKey::accountId)
            .optional("user", ListedKey::user)
            .optional("name", ListedKey::name)
            .add("enabled", ListedKey::enabled)
            .optional("expires", ListedKey::expires)
            .add("last used", ListedKey::lastUsed)
            .optional("reach", ListedKey::reach)
            .optional("buckets", ListedKey::buckets)
            .optional("description", ListedKey::description);

    private static final Columns<ReportedKey> REPORT = Columns.of(ReportedKey.class)
            .add("access key", ReportedKey::accessKey)
            .add("account", ReportedKey::account)
            .optional("user", ReportedKey::user)
            .optional("name", ReportedKey::name)
            .add("findings", ReportedKey::findings)
            .add("secret made", ReportedKey::secretMade)
            .add("last used", ReportedKey::lastUsed)
            .optional("reach", ReportedKey::reach)
            .optional("buckets", ReportedKey::buckets);

    /** The options that both create and change a key. */
    static final class Settings {
        @Option(names = "--name", paramLabel = "NAME", description = "A display name.")
        private @Nullable String name;

        @Option(names = "--description", paramLabel = "D", description = "A description.")
        private @Nullable String description;

        @Option(
                names = "--policy",
                paramLabel = "FILE",
                description = "Limits the key to what this policy allows; - for standard input.")
        private @Nullable String policy;

        @Option(
                names = "--purpose",
                paramLabel = "PURPOSE",
                description =
                        "Limits the key to read, write, write-no-delete (which can still overwrite), restic, veeam, proxmox or rclone.")
        private @Nullable String purpose;

        @Option(
                names = "--bucket",
                paramLabel = "NAME",
                description = "A bucket or a view for --purpose. Repeat it for more.")
        private @Nullable List<String> buckets;

        @Option(
                names = "--expires",
                paramLabel = "TIME",
                converter = MomentOption.OrDuration.class,
                description = MomentOption.FUTURE)
        private @Nullable String expires;

        Map<String, Object> given() throws AdminFailure {
            Map<String, Object> members = new LinkedHashMap<>();
            Optional.ofNullable(name).ifPresent(value -> members.put("name", value));
            Optional.ofNullable(description).ifPresent(value -> members.put("description", value));
            Optional.ofNullable(expires).ifPresent(value -> members.put("expires", value));
            Optional.ofNullable(purpose).ifPresent(value -> members.put("purpose", value));
            Optional.ofNullable(buckets).ifPresent(value -> members.put("buckets", value));
            if (policy != null) {
                members.put("policy", policy.isEmpty() ? "" : TextFile.read(policy, "policy"));
            }
            return members;
        }
    }

    @Command(
            name = "create",
            description =
                    "Create a key. Its secret is shown only once. With a policy or an expiry it is a service account.")
    int create(
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description =
                                    "The id or name of the owning account. Without --user, --purpose or --policy the key has all rights of the account.")
                    String account,
            @Option(
                            names = "--user",
                            paramLabel = "NAME",
                            description = "The owning user, in the caller's account unless --account is given.")
                    @Nullable
                    String user,
            @Option(names = "--own", description = "Create the key for the caller.") boolean own,
            @Mixin Settings settings)
            throws AdminFailure {
        if (own == (!account.isEmpty() || user != null)) {
            throw misuse("Say whose key it is: give --account, --user or both, or else --own");
        }
        Map<String, Object> key = given("account", account);
        key.putAll(settings.given());
        if (user != null) {
            key.put("user", user);
        }
        // An unset variable in a script must not yield a key with more rights than were meant.
        if (Stream.of("user", "policy", "expires").anyMatch(name -> "".equals(key.get(name)))) {
            throw misuse("--user, --policy or --expires is empty: leave it out for a key without that limit");
        }
        try (AdminClient client = admin.client()) {
            if (own || account.isEmpty()) {
                Sender caller = client.get(Sender.class, "whoami");
                key.putIfAbsent("account", caller.accountId());
                if (own) {
                    key.put("user", caller.user());
                }
            }
            JsonNode made = client.post(key, "keys");
            String warning = Answers.read(CreatedKey.class, made).warning();
            if (warning != null) {
                admin.warn(warning);
                if (!admin.printsJson()) {
                    ((ObjectNode) made).remove("warning");
                }
            }
            if (user != null && hasNoPermission(client, String.valueOf(key.get("account")), user)) {
                admin.warn(
                        "the user has no policy and no group, and a key has at most the rights of its user. Unless a bucket policy names the user,"
                                + " grant some with 'coffer admin policy attach POLICY --user USER'");
            }
            admin.print(made);
        }
        return 0;
    }

    private static boolean hasNoPermission(AdminClient client, String account, String user) {
        return lookUp(client, "accounts", account, "users", user)
                .filter(JsonNode::isObject)
                .map(answer -> Answers.read(ShownUser.class, answer))
                .filter(shown -> shown.operator() == OperatorRole.NONE)
                .filter(shown -> Stream.of(shown.policies(), shown.inlinePolicies(), shown.groups())
                        .allMatch(List::isEmpty))
                .isPresent();
    }

    @Command(name = "list", description = "List the keys that the caller may see.")
    int list(
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Only keys of this account.")
                    String account,
            @Option(names = "--user", paramLabel = "NAME", defaultValue = "", description = "Only keys of this user.")
                    String user)
            throws AdminFailure {
        return listPages(given("account", account, "user", user, "users", "true"), KEYS, "keys");
    }

    @Command(name = "show", description = "Show a key with its policy and its last use.")
    int show(@Parameters(paramLabel = "ID") String accessKey) throws AdminFailure {
        return get("keys", accessKey);
    }

    @Command(name = "set", description = "Change only the given attributes. An empty value removes one.")
    int set(@Parameters(paramLabel = "ID") String accessKey, @Mixin Settings settings) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            if (client.send("PATCH", settings.given(), "keys", accessKey) instanceof ObjectNode changed) {
                Optional.ofNullable(Answers.read(ListedKey.class, changed).warning())
                        .ifPresent(admin::warn);
                admin.print(changed.without("warning"));
            }
        }
        return 0;
    }

    @Command(name = "rotate", description = "Replace a key's secret. The new one is shown only once.")
    int rotate(
            @Parameters(paramLabel = "ID") String accessKey,
            @Option(
                            names = "--overlap",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description =
                                    "How long the old secret stays valid, such as 1h. Default: it expires at once.")
                    String overlap,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Replace the secret of the key " + accessKey + "? Its clients will need the new one.");
        return send("POST", given("overlap", overlap), "keys", accessKey, "rotate");
    }

    @Command(name = "report", description = "List keys that are unused, old or overprivileged.")
    int report(
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Only keys of this account.")
                    String account,
            @Option(
                            names = "--unused-for",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description = "Report keys unused for this long. Default: 90d.")
                    String unusedFor,
            @Option(
                            names = "--older-than",
                            paramLabel = "TIME",
                            defaultValue = "",
                            description = "Report secrets older than this. Default: 365d.")
                    String olderThan)
            throws AdminFailure {
        return listPages(
                given("account", account, "unusedFor", unusedFor, "olderThan", olderThan), REPORT, "key-report");
    }

    @Command(
            name = "disable",
            aliases = "deactivate",
            description = "Disable a key, so that its requests are refused within two seconds.")
    int disable(@Parameters(paramLabel = "ID") String accessKey) throws AdminFailure {
        submit("POST", "keys", accessKey, "disable");
        admin.reassure("The key " + accessKey + " is disabled. Its requests are refused within two seconds.");
        return 0;
    }

    @Command(name = "enable", description = "Enable a disabled key.")
    int enable(@Parameters(paramLabel = "ID") String accessKey) throws AdminFailure {
        submit("POST", "keys", accessKey, "enable");
        admin.reassure("The key " + accessKey + " is enabled.");
        return 0;
    }

    @Command(name = "delete", description = "Delete a key.")
    int delete(@Parameters(paramLabel = "ID") String accessKey, @Mixin Confirmation confirmation) throws AdminFailure {
        confirmation.ask(admin, "Delete the key " + accessKey + "?");
        return submit("DELETE", "keys", accessKey);
    }
}
