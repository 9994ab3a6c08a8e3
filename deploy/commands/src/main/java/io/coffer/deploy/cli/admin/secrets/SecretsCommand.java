package io.coffer.deploy.cli.admin.secrets;

import io.coffer.deploy.cli.admin.attack.KeyReplacement;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.ExposedKind;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code coffer admin secrets}. */
@Command(
        name = "secrets",
        description = "Renew the secrets of the store after a break-in.",
        synopsisSubcommandLabel = "COMMAND")
public final class SecretsCommand extends Noun {
    /** The output of {@code status} with {@code --json}. */
    private record Status(String renewed, @Nullable ListedRenewal renewal, List<ExposedKind> exposed) {}

    @Command(
            name = "renew",
            description =
                    "Renew all secrets of the store while it serves. It shows the plan, asks, and saves the new root key and recovery key in the working directory. Run it there again to follow an unfinished renewal.")
    int renew(
            @Option(
                            names = "--trust",
                            paramLabel = "HOST",
                            split = ",",
                            description =
                                    "The hosts of a cluster that you still trust; all others are left out. Write NAME=ADDRESS for a host that calls from another address than its own.")
                    @Nullable
                    List<String> trust,
            @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.") boolean yes,
            @Option(names = "--dry-run", description = "Only show the plan.") boolean dryRun,
            @Option(
                            names = "--replace-keys",
                            description =
                                    "Afterwards, run 'secrets replace-keys'. With --json, its result is a further line.")
                    boolean replaceKeys,
            @Option(
                            names = "--reencrypt",
                            description =
                                    "Afterwards, run 'secrets reencrypt' without a question. Earlier metadata backups then stop restoring the old objects. With --json, its result is a further line.")
                    boolean reencrypt)
            throws AdminFailure {
        Optional<SavedKeys> keys = new RenewalStart(admin, trust == null ? List.of() : trust, yes, dryRun).run();
        if (keys.isEmpty()) {
            return 0;
        }
        ListedRenewal finished;
        try (RenewalWatch watch = new RenewalWatch(admin, keys.get())) {
            finished = watch.follow();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminFailure("the command was interrupted; run it again");
        }
        return new RemainingSteps(admin, keys.get(), finished, yes).run(replaceKeys, reencrypt);
    }

    @Command(
            name = "replace-keys",
            description =
                    "Disable the access keys from before the last renewal, and give backup targets new ones. It shows the plan and asks first. The exit code is 1 if a step has failed.")
    int replaceKeys(
            @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.") boolean yes,
            @Option(names = "--dry-run", description = "Only show the plan.") boolean dryRun)
            throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return new KeyReplacement(admin, client).run(dryRun, yes);
        }
    }

    @Command(
            name = "reencrypt",
            description =
                    "Encrypt the objects from before the last renewal again, under new data keys. The job 'encryption' does it in the background.")
    int reencrypt(
            @Option(names = "--status", description = "Only show the progress.") boolean status,
            @Mixin Confirmation confirmation)
            throws AdminFailure {
        if (status) {
            return new ReencryptionCalls(admin).status();
        }
        confirmation.ask(admin, ReencryptionCalls.QUESTION);
        return new ReencryptionCalls(admin).start();
    }

    @Command(
            name = "status",
            description =
                    "Show the last renewal, the fingerprints of the nodes' new keys, and the secrets that an intruder may still know.")
    int status() throws AdminFailure {
        SecretsStatus status = RenewalStart.status(admin);
        ListedRenewal last = status.renewal();
        List<ExposedKind> exposed = status.renewed().isEmpty() || (last != null && last.running())
                ? List.of()
                : RemainingSteps.exposed(admin);
        if (admin.printsJson()) {
            admin.print(new Status(status.renewed(), last, exposed));
        } else {
            admin.write(RenewalText.status(status) + RenewalText.exposed(exposed));
        }
        return 0;
    }
}
