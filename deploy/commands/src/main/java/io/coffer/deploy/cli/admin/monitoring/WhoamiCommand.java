package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import picocli.CommandLine.Command;

/** {@code coffer admin whoami}. */
@Command(name = "whoami", description = "Show the caller's identity and role.")
public final class WhoamiCommand extends Noun {
    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = new AdminClient(admin.connection().ownKey(AdminClient.REGION))) {
            admin.print(client.get("whoami"));
        }
        return 0;
    }
}
