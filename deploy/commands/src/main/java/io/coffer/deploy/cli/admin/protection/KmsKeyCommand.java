package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.shared.CommandFamily;
import io.coffer.gateway.api.admin.storage.MasterKeyOperations.ListedMasterKey;
import io.coffer.gateway.api.admin.storage.MasterKeyOperations.Rewrap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** {@code coffer admin kms key}. */
@Command(
        name = "key",
        description = "KMS keys, which are named by id, ARN or alias.",
        synopsisSubcommandLabel = "COMMAND")
final class KmsKeyCommand extends CommandFamily {
    private static final Columns<ListedMasterKey> KEYS = Columns.of(ListedMasterKey.class)
            .add("key id", ListedMasterKey::keyId)
            .add("alias", ListedMasterKey::alias)
            .add("enabled", ListedMasterKey::enabled)
            .add("versions", ListedMasterKey::versions)
            .add("data versions", ListedMasterKey::dataVersions)
            .optional("users", ListedMasterKey::users)
            .add("root key", ListedMasterKey::rootKey)
            .optional("description", ListedMasterKey::description);
    private static final Columns<Rewrap> REWRAPS = Columns.of(Rewrap.class)
            .add("key id", Rewrap::keyId)
            .add("to version", Rewrap::toVersion)
            .add("state", Rewrap::state)
            .add("groups done", Rewrap::groupsDone)
            .add("groups", Rewrap::groups)
            .add("rewrapped", Rewrap::rewrapped)
            .add("left", Rewrap::left)
            .optional("reason", Rewrap::reason);

    @ParentCommand
    private KmsCommand kms;

    @Command(name = "create", description = "Create a key.")
    int create(
            @Option(
                            names = "--alias",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "An alias, without the prefix alias/.")
                    String alias,
            @Option(names = "--description", paramLabel = "D", defaultValue = "", description = "A description.")
                    String description,
            @Option(
                            names = "--account",
                            paramLabel = "NAME",
                            defaultValue = "",
                            description = "The id or name of the owning account. Default: the root account")
                    String account)
            throws AdminFailure {
        return kms.post(Map.of("alias", alias, "description", description, "account", account), "kms", "keys");
    }

    @Command(
            name = "share",
            description = "Set the other accounts that may use a key. Without arguments, only its owner may.")
    int share(
            @Parameters(index = "0", paramLabel = "ID") String id,
            @Parameters(
                            index = "1..*",
                            paramLabel = "ACCOUNT",
                            description = "An id or name, 'every-account', or 'anybody' to include anonymous requests.")
                    @Nullable
                    List<String> accounts)
            throws AdminFailure {
        String users = accounts == null ? "" : String.join(",", accounts);
        return kms.post(Map.of("users", users), "kms", "keys", id, "share");
    }

    @Command(name = "list", description = "List keys.")
    int list() throws AdminFailure {
        try (AdminClient client = kms.admin.client()) {
            kms.admin.print(client.list(Map.of(), "kms", "keys"), KEYS);
        }
        return 0;
    }

    @Command(name = "rotate", description = "Add a key version, which new writes use.")
    int rotate(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return kms.post(Map.of(), "kms", "keys", id, "rotate");
    }

    @Command(
            name = "rewrap",
            description =
                    "Rewrap the data keys of a key's earlier versions with its newest version. Object data is not rewritten. This runs in the background; 'rewraps' shows the progress.")
    int rewrap(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return kms.post(Map.of(), "kms", "keys", id, "rewrap");
    }

    @Command(name = "rewraps", description = "Show the progress of rewraps.")
    int rewraps() throws AdminFailure {
        try (AdminClient client = kms.admin.client()) {
            kms.admin.print(client.list(Map.of(), "kms", "rewraps"), REWRAPS);
        }
        return 0;
    }

    @Command(name = "disable", description = "Disable a key, so that its objects cannot be used.")
    int disable(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return kms.submit("POST", "kms", "keys", id, "disable");
    }

    @Command(name = "enable", description = "Enable a disabled key.")
    int enable(@Parameters(paramLabel = "ID") String id) throws AdminFailure {
        return kms.submit("POST", "kms", "keys", id, "enable");
    }
}
