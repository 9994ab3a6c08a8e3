package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.renewal.Renewal;
import io.coffer.deploy.cli.admin.attack.KeyReplacement;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.ExposedKind;
import io.coffer.gateway.api.admin.safeguard.ExposureRoutes.Exposure;
import io.coffer.gateway.api.admin.safeguard.SafeguardRoutes.SafeguardSettings;
import io.coffer.gateway.feature.exposure.SecretKind;
import java.util.ArrayList;
import java.util.List;

/**
 * The end of {@code coffer admin secrets renew}: the result, and the work that is left to the operator. It signs with the new root key.
 *
 * @param yes whether the operator wants no questions
 */
record RemainingSteps(Invocation admin, SavedKeys keys, ListedRenewal renewal, boolean yes) {

    /** The output with {@code --json}. */
    private record Outcome(String file, ListedRenewal renewal, List<String> remaining, List<ExposedKind> exposed) {}

    @FunctionalInterface
    private interface Work {
        /** Returns the exit code. */
        int run() throws AdminFailure;
    }

    /** Returns the exit code. */
    int run(boolean replaceKeys, boolean reencrypt) throws AdminFailure {
        admin.signWith(admin.target(AdminClient.REGION).withKey(keys.accessKey(), keys.secretKey()));
        List<ExposedKind> exposed = exposed(admin);
        report(steps(reencrypt), exposed);
        boolean hasOldKeys = exposed.stream().anyMatch(one -> one.kind() == SecretKind.ACCESS_KEYS);
        int code = 0;
        if (replaceKeys || (hasOldKeys && offer("Replace the old access keys now? A plan comes first."))) {
            code |= attempt("replace-keys", this::replaceKeys);
        }
        if (reencrypt || offer(ReencryptionCalls.QUESTION)) {
            code |= attempt("reencrypt", new ReencryptionCalls(admin)::start);
        }
        return code;
    }

    /** The secrets that no renewal has replaced. A failure is only a warning, because it must not hide the state of the renewal. */
    static List<ExposedKind> exposed(Invocation admin) {
        try (AdminClient client = admin.client()) {
            return client.get(Exposure.class, "secrets", "exposed").items();
        } catch (AdminFailure | Answers.Unreadable e) {
            admin.warn("the secrets that an intruder may still know cannot be listed: " + e.getMessage());
            return List.of();
        }
    }

    private void report(List<String> steps, List<ExposedKind> exposed) {
        if (admin.printsJson()) {
            admin.print(new Outcome(keys.file().getPath(), renewal, steps, exposed));
            return;
        }
        admin.print("\nThe secrets are renewed. These steps remain:");
        for (int i = 0; i < steps.size(); i++) {
            admin.print("  " + (i + 1) + ". " + steps.get(i));
        }
        admin.write(RenewalText.exposed(exposed));
    }

    private List<String> steps(boolean reencrypts) {
        List<String> steps = new ArrayList<>();
        if (renewal.scope() == Renewal.Scope.CLUSTER) {
            steps.add("Compare the fingerprints in 'coffer admin secrets status' with those in each host's log.");
        }
        steps.add(
                "Keep %s in a safe place, and delete it here. It has the new root key%s; the former root key has ended."
                        .formatted(keys.file(), keys.hasRecoveryKey() ? " and recovery key" : ""));
        if (keys.hasRecoveryKey()) {
            steps.add("Prove that your copy is whole, with 'coffer admin recovery-key confirm --key-file FILE'.");
        }
        if (needsApprovals()) {
            steps.add(
                    "Approvals are on, but operators have lost their keys and passwords. For the next steps, restart a gateway with COFFER_LOCKS_RESCUE_KEY="
                            + keys.accessKey() + " and use the new root key there. Then remove that setting.");
        }
        steps.add(
                "Give the root and the operators new passwords, with 'coffer admin account password' and 'user password'.");
        steps.add(
                renewal.scope() == Renewal.Scope.CLUSTER
                        ? "Give clients the output of 'coffer admin certificate authority', and then run 'coffer admin certificate switch'."
                        : "Replace the self-signed certificate and the host keys of SFTP with 'coffer admin certificate switch'.");
        if (!reencrypts) {
            steps.add(
                    "If the intruder can get the bytes of old objects, give them new data keys with 'coffer admin secrets reencrypt'.");
        }
        if (!renewal.leftOut().isEmpty()) {
            steps.add(RenewalText.leftOut(renewal));
        }
        return steps;
    }

    /** Whether approvals are on. It is false if the call fails, because that must not hide the result of the renewal. */
    private boolean needsApprovals() {
        try (AdminClient client = admin.client()) {
            return client.get(SafeguardSettings.class, "safeguards").approvals();
        } catch (AdminFailure | Answers.Unreadable _) {
            return false;
        }
    }

    private boolean offer(String question) {
        return !yes
                && !admin.printsJson()
                && admin.terminal().isPresent()
                && Confirmation.agrees(admin.terminal(), "\n" + question);
    }

    /** Runs a follow-up command. If it fails, the warning says that the renewal itself has succeeded, so that nobody repeats it. */
    private int attempt(String command, Work work) {
        String cause;
        try {
            if (work.run() == 0) {
                return 0;
            }
            cause = "a step has failed";
        } catch (AdminFailure | Answers.Unreadable e) {
            cause = String.valueOf(e.getMessage());
        }
        admin.warn("the secrets are renewed, but 'coffer admin secrets " + command + "' must be run again: " + cause);
        return 1;
    }

    private int replaceKeys() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return new KeyReplacement(admin, client).run(false, yes);
        }
    }
}
