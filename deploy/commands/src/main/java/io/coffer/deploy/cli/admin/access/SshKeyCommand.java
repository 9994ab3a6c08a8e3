package io.coffer.deploy.cli.admin.access;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.cli.admin.shared.TextFile;
import io.coffer.gateway.api.admin.identity.SshKeyRoutes.ListedSshKey;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code coffer admin ssh-key}. */
@Command(
        name = "ssh-key",
        description = "The public keys with which users log in to SFTP.",
        synopsisSubcommandLabel = "COMMAND")
public final class SshKeyCommand extends Noun {
    private static final Columns<ListedSshKey> COLUMNS = Columns.of(ListedSshKey.class)
            .add("id", ListedSshKey::id)
            .add("fingerprint", ListedSshKey::fingerprint)
            .add("comment", ListedSshKey::comment)
            .add("enabled", ListedSshKey::enabled)
            .add("created", ListedSshKey::created);

    @Command(name = "add", description = "Give a user a public key.")
    int add(
            @Parameters(paramLabel = "USER") String user,
            @Parameters(
                            paramLabel = "FILE",
                            description = "The public key, such as id_ed25519.pub; - for standard input.")
                    String file,
            @Mixin AccountOption account)
            throws AdminFailure {
        return send(
                "POST",
                Map.of("publicKey", TextFile.read(file, "public key")),
                account.path("users", user, "ssh-keys"));
    }

    @Command(name = "list", description = "List the keys of a user.")
    int list(@Parameters(paramLabel = "USER") String user, @Mixin AccountOption account) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            admin.print(client.list(Map.of(), account.path("users", user, "ssh-keys")), COLUMNS);
        }
        return 0;
    }

    @Command(name = "delete", description = "Remove a key, which ends the sessions that it has begun.")
    int remove(
            @Parameters(paramLabel = "USER") String user,
            @Parameters(paramLabel = "ID", description = "The key's id, which 'ssh-key list' shows.") String id,
            @Mixin AccountOption account,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Delete the SSH key " + id + " of the user " + user + account.phrase() + "?");
        return submit("DELETE", account.path("users", user, "ssh-keys", id));
    }
}
