package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.renewal.RenewalStep;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.RenewalPlan;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The start of {@code coffer admin secrets renew}: it finds the renewal of an earlier run, or prepares a new one.
 *
 * @param trust the hosts as they were typed
 */
record RenewalStart(Invocation admin, List<String> trust, boolean yes, boolean dryRun) {

    /** Returns the keys of the renewal to follow; empty after a dry run. */
    Optional<SavedKeys> run() throws AdminFailure {
        File directory = admin.connection().workingDirectory();
        if (!dryRun) {
            admin.connection().freshenHostKey(admin::progress);
        }
        SecretsStatus status = status(admin);
        ListedRenewal last = status.renewal();
        Optional<SavedKeys> earlier = SavedKeys.allIn(directory).stream()
                .filter(keys -> !dryRun
                        && last != null
                        && isSound(last)
                        && keys.renewal().equals(last.id()))
                .findFirst();
        // A plan would be refused while one of the hosts restarts.
        if (earlier.isPresent() && (trust.isEmpty() || hasHosts(last, trust))) {
            return resume(earlier.get());
        }
        try (AdminClient client = admin.client()) {
            RenewalPlan plan = Answers.read(
                    RenewalPlan.class, client.getWith(Map.of("trust", trust), "secrets", "renewal", "plan"));
            // The renewal gets the addresses that the plan shows, so an intruder gains nothing by changing the cluster
            // map now.
            List<String> hosts = plan.trusted().stream()
                    .map(host -> host.name() + "=" + host.address())
                    .toList();
            if (earlier.isPresent() && hasHosts(last, hosts)) {
                return resume(earlier.get());
            }
            show(plan, status, hosts);
            if (dryRun) {
                return Optional.empty();
            }
            if (!directory.canWrite()) {
                throw new AdminFailure(
                        "the new keys cannot be saved in " + directory + "; run the command in another directory");
            }
            if (!yes) {
                Confirmation.insist(admin, "Renew the secrets?");
            }
            SavedKeys keys = SavedKeys.save(
                    directory,
                    Answers.read(PreparedRenewal.class, client.post(Map.of("trust", hosts), "secrets", "renewal")));
            admin.note("The new keys are saved in " + keys.file() + ". The renewal continues if you end this command.");
            return Optional.of(keys);
        }
    }

    /** If a renewal has ended the caller's key, the command continues with a root key that was saved in the working directory. */
    static SecretsStatus status(Invocation admin) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return RenewalWatch.status(client);
        } catch (AdminFailure refusal) {
            if (RenewalWatch.isPassing(refusal)) {
                throw refusal;
            }
            for (SavedKeys keys : SavedKeys.allIn(admin.connection().workingDirectory())) {
                StoreClient.Target root = admin.target(AdminClient.REGION).withKey(keys.accessKey(), keys.secretKey());
                try (AdminClient client = new AdminClient(root)) {
                    SecretsStatus status = RenewalWatch.status(client);
                    admin.note("Your key is refused, so the command uses the root key in " + keys.file() + ".");
                    admin.signWith(root);
                    return status;
                } catch (AdminFailure _) {
                    // The key is not in effect yet, or no longer.
                }
            }
            throw refusal;
        }
    }

    private Optional<SavedKeys> resume(SavedKeys keys) {
        admin.note("Following the unfinished renewal, whose keys are in " + keys.file() + ".");
        return Optional.of(keys);
    }

    private static boolean isSound(ListedRenewal renewal) {
        return renewal.step() != RenewalStep.DONE && !renewal.failed() && !renewal.driverDown();
    }

    private static boolean hasHosts(@Nullable ListedRenewal renewal, List<String> hosts) {
        return renewal != null
                && renewal.trusted().size() == hosts.size()
                && renewal.trusted().stream()
                        .allMatch(host ->
                                hosts.contains(host.name()) || hosts.contains(host.name() + "=" + host.address()));
    }

    private void show(RenewalPlan plan, SecretsStatus status, List<String> hosts) {
        if (!admin.printsJson()) {
            admin.print(RenewalText.plan(plan));
        } else if (dryRun) {
            admin.print(plan);
        }
        ListedRenewal last = status.renewal();
        if (last != null && last.running()) {
            String cause = !isSound(last)
                    ? "cannot continue (" + RenewalText.obstacle(last) + ")"
                    : hasHosts(last, hosts) ? "has no keys in this directory" : "has other hosts";
            admin.warn(
                    dryRun
                            ? "a renewal is running; 'coffer admin secrets status' shows it"
                            : "the renewal that began at " + last.begun() + " " + cause
                                    + ", so a new one replaces it. Keep its keys until the new one has finished");
        } else if (!status.renewed().isEmpty()) {
            admin.note("The last renewal finished at " + status.renewed() + ". This is another one.");
        }
    }
}
