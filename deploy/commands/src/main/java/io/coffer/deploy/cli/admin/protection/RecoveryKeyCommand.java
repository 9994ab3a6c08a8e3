package io.coffer.deploy.cli.admin.protection;

import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.PasswordPrompt;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.backup.RecoveryKeyRoutes.ConfirmedRecoveryKey;
import io.coffer.gateway.api.admin.backup.RecoveryKeyRoutes.CreatedRecoveryKey;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin recovery-key}. */
@Command(
        name = "recovery-key",
        description = "The key with which 'coffer recover' opens the backup on the data disks.",
        synopsisSubcommandLabel = "COMMAND")
public final class RecoveryKeyCommand extends Noun {
    private static final String CONFIRM = "coffer admin recovery-key confirm --key-file FILE";

    /** The text that shows a new key to a person. */
    public static String presentation(CreatedRecoveryKey created) {
        return """
                The cluster keeps a backup of its metadata on its data disks. If the system disks are lost,
                'coffer recover' brings the cluster back with this recovery key. It is shown only once:

                %s

                Store it away from the cluster, and guard it like the root key.
                Then prove that with '%s'.%s""".formatted(
                        created.key(),
                        CONFIRM,
                        created.replacement() ? "\nUntil then, only the earlier key opens the backup." : "");
    }

    @Command(
            name = "create",
            description =
                    "Show a new key once, and switch the backup on the data disks on. An earlier key stays valid until the new one is confirmed.")
    int create(@Option(names = "--bare", description = "Print only the key.") boolean bare) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode answer = client.post(Map.of(), "recovery-key");
            CreatedRecoveryKey created = Answers.read(CreatedRecoveryKey.class, answer);
            if (bare) {
                admin.print(created.key());
                if (created.replacement()) {
                    admin.warn("this key opens the backup only after '" + CONFIRM + "'");
                }
            } else if (admin.printsJson()) {
                admin.print(answer);
            } else {
                admin.print(presentation(created));
            }
        }
        return 0;
    }

    @Command(
            name = "confirm",
            description = "Prove that the key is stored away from the cluster. A replacement then takes effect.")
    int confirm(
            @Option(
                            names = "--key-file",
                            paramLabel = "FILE",
                            defaultValue = "",
                            description = "The file with the key. Default: the terminal or standard input")
                    String file)
            throws AdminFailure {
        String key = file.isEmpty() && admin.terminal().isPresent()
                ? new PasswordPrompt().read("Recovery key")
                : TextFile.read(file.isEmpty() ? "-" : file, "recovery key");
        try (AdminClient client = admin.client()) {
            // Parsed here, so that the content of a wrong file is not sent.
            JsonNode confirmed = client.post(Map.of("key", parse(key)), "recovery-key", "confirm");
            if (admin.printsJson()) {
                admin.print(confirmed);
            } else {
                admin.print(
                        Answers.read(ConfirmedRecoveryKey.class, confirmed).replaced()
                                ? "The new recovery key has taken effect. Keep the earlier one until 'coffer admin status' shows that the backup on the data disks is current."
                                : "The recovery key is confirmed.");
            }
        }
        return 0;
    }

    private static String parse(String text) throws AdminFailure {
        try {
            return RecoveryKey.parse(text).text();
        } catch (IllegalArgumentException e) {
            throw new AdminFailure(String.valueOf(e.getMessage()));
        }
    }
}
