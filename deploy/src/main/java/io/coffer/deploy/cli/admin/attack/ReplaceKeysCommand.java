package io.coffer.deploy.cli.admin.attack;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Noun;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code coffer admin secrets replace-keys}. */
@Command(
        name = "replace-keys",
        description =
                "Disable the access keys from before the last renewal, and give backup targets new ones. It shows the plan and asks first. The exit code is 1 if a step has failed.")
public final class ReplaceKeysCommand extends Noun {
    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.")
    private boolean yes;

    @Override
    public Integer call() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return new KeyReplacement(
                            admin,
                            client,
                            admin.connection().ownKey(AdminClient.REGION).accessKey())
                    .run(dryRun, yes);
        }
    }
}
