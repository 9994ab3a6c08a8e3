package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.gateway.api.admin.account.AccountJson.ListedAccount;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin account}. */
@Command(name = "account", description = "Accounts, which own buckets and keys.", synopsisSubcommandLabel = "COMMAND")
public final class AccountCommand extends Noun {
    private static final String OWNERSHIP = "ownership";
    private static final String BLOCK = "public-access-block";

    private static final Columns<ListedAccount> COLUMNS = Columns.of(ListedAccount.class)
            .add("account id", ListedAccount::accountId)
            .add("name", ListedAccount::name)
            .optional("email", ListedAccount::email)
            .add("root", ListedAccount::root)
            .add("enabled", ListedAccount::enabled)
            .add("created", ListedAccount::created)
            .optional("tenant", ListedAccount::tenant)
            .optionalBytes("stored", ListedAccount::storedBytes)
            .optionalBytes("quota", ListedAccount::quotaBytes);

    private static final List<String> BLOCK_FLAGS =
            List.of("blockPublicAcls", "ignorePublicAcls", "blockPublicPolicy", "restrictPublicBuckets");

    @Command(name = "create", description = "Create an account.")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--email", paramLabel = "E", defaultValue = "", description = "A contact address.")
                    String email,
            @Option(
                            names = "--tenant",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description =
                                    "The account's tenant. Default: none, or the tenant of a tenant administrator.")
                    String tenant)
            throws AdminFailure {
        return send("POST", given("name", name, "email", email, "tenant", tenant), "accounts");
    }

    @Command(name = "list", description = "List accounts.")
    int list(
            @Option(
                            names = "--tenant",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "Only accounts of this tenant.")
                    String tenant,
            @Option(names = "--details", description = "Add their sizes and quotas.") boolean details)
            throws AdminFailure {
        Map<String, Object> parameters = new HashMap<>(given("tenant", tenant));
        parameters.putAll(flag("details", details));
        return listPages(parameters, COLUMNS, "accounts");
    }

    @Command(name = "show", description = "Show an account.")
    int show(@Parameters(paramLabel = "ID", description = "The account's id or name.") String account)
            throws AdminFailure {
        return get("accounts", account);
    }

    @Command(name = "move", description = "Move an account into a tenant.")
    int move(
            @Parameters(paramLabel = "ID", description = "The account's id or name.") String account,
            @Parameters(paramLabel = "TENANT", description = "The tenant; empty for none.") String tenant)
            throws AdminFailure {
        return send("PUT", Map.of("tenant", tenant), "accounts", account, "tenant");
    }

    @Command(name = "set", description = "Set and print the defaults for an account's new buckets.")
    int set(
            @Parameters(paramLabel = "ID", description = "The account's id or name.") String account,
            @Option(
                            names = "--ownership",
                            paramLabel = "O",
                            description =
                                    "The object ownership of buckets whose creation names none: ObjectWriter or BucketOwnerPreferred, which enable ACLs, or BucketOwnerEnforced. 'default' follows the gateways' configuration.")
                    @Nullable
                    String ownership)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            if (ownership != null) {
                client.put(Map.of(OWNERSHIP, ownership), "accounts", account, OWNERSHIP);
            }
            admin.print(client.get("accounts", account, OWNERSHIP));
        }
        return 0;
    }

    @Command(
            name = "password",
            description =
                    "Set the password with which an account's root signs in to the console. It is read from the terminal or from standard input.")
    int password(
            @Parameters(paramLabel = "ID", description = "The account's id or name.") String account,
            @Option(names = "--remove", description = "Remove the password.") boolean remove,
            @Option(
                            names = "--change",
                            description =
                                    "Change your own password as the account's root, with the current one and a one-time code if you have a device.")
                    boolean change)
            throws AdminFailure {
        if (change) {
            if (remove || !OwnPassword.isMeant(admin, account, "")) {
                throw misuse("--change needs a key of that account's root, and excludes --remove");
            }
            return OwnPassword.change(admin);
        }
        return remove
                ? submit("DELETE", "accounts", account, "password")
                : send("PUT", Map.of("password", new PasswordPrompt().readNew()), "accounts", account, "password");
    }

    @Command(name = "block", description = "Set and print the public-access block of an account.")
    int block(
            @Parameters(index = "0", paramLabel = "ID", description = "The account's id or name.") String account,
            @Parameters(
                            index = "1..*",
                            paramLabel = "FLAG",
                            arity = "0..*",
                            description =
                                    "all, none, or any of blockPublicAcls, ignorePublicAcls, blockPublicPolicy and restrictPublicBuckets. Omitted flags are cleared.")
                    @Nullable
                    List<String> flags)
            throws AdminFailure {
        List<String> wanted = List.of("all").equals(flags) ? BLOCK_FLAGS : flags;
        boolean none = List.of("none").equals(flags);
        if (wanted != null && !none && !BLOCK_FLAGS.containsAll(wanted)) {
            throw misuse("Give all, none, or any of " + String.join(", ", BLOCK_FLAGS));
        }
        try (AdminClient client = admin.client()) {
            if (none) {
                client.submit("DELETE", "accounts", account, BLOCK);
            } else if (wanted != null) {
                client.send(
                        "PUT",
                        BLOCK_FLAGS.stream().collect(Collectors.toMap(flag -> flag, wanted::contains)),
                        "accounts",
                        account,
                        BLOCK);
            }
            admin.print(client.get("accounts", account, BLOCK));
        }
        return 0;
    }

    @Command(name = "disable", description = "Disable an account, so that all its keys are refused.")
    int disable(@Parameters(paramLabel = "ID", description = "The account's id or name.") String account)
            throws AdminFailure {
        return submit("POST", "accounts", account, "disable");
    }

    @Command(name = "enable", description = "Enable a disabled account.")
    int enable(@Parameters(paramLabel = "ID", description = "The account's id or name.") String account)
            throws AdminFailure {
        return submit("POST", "accounts", account, "enable");
    }

    @Command(name = "delete", description = "Delete an account that owns no buckets, and its keys.")
    int remove(
            @Parameters(paramLabel = "ID", description = "The account's id or name.") String account,
            @Option(names = "--force", description = "Also delete its users, groups, roles and policies.")
                    boolean force,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(
                admin,
                "Delete the account " + account + " and its keys"
                        + (force ? ", users, groups, roles and policies?" : "?"));
        return delete(force, "accounts", account);
    }
}
