package io.coffer.deploy.cli.admin.protection;

import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code coffer admin kms}. */
@Command(
        name = "kms",
        description = "Key management: the keys that wrap the data keys of encrypted objects.",
        synopsisSubcommandLabel = "COMMAND",
        subcommands = KmsKeyCommand.class)
public final class KmsCommand extends Noun {
    @Command(
            name = "rewrap",
            description = "Rewrap all keys after Vault has rotated its key. Object data is not rewritten.")
    int rewrap() throws AdminFailure {
        return post(Map.of(), "kms", "rewrap");
    }
}
