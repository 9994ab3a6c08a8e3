package io.coffer.deploy.cli.admin.secrets;

import io.coffer.common.renewal.RenewalStep;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.deploy.client.StoreClient;
import io.coffer.gateway.api.admin.renewal.RenewalJson.ListedRenewal;
import io.coffer.gateway.api.admin.renewal.RenewalJson.SecretsStatus;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Starts a renewal whose keys are saved, and follows it to its end. The caller's key ends on the way, and gateways may restart. */
final class RenewalWatch implements AutoCloseable {
    /** The command gives up after so long without an answer, or with an obstacle. */
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The command warns about a running host only after a step has waited so long for it. */
    private static final Duration USUAL_STEP = Duration.ofSeconds(20);

    private static final long FIRST_PAUSE_MILLIS = 50;
    private static final long LONGEST_PAUSE_MILLIS = 1000;

    private final Invocation admin;
    private final SavedKeys keys;
    private final AdminClient former;
    private final AdminClient renewed;
    private final Set<String> told = new HashSet<>();

    private boolean newKeyWorks;
    private @Nullable RenewalStep step;
    private long stepNanos;

    RenewalWatch(Invocation admin, SavedKeys keys) throws AdminFailure {
        this.admin = admin;
        this.keys = keys;
        StoreClient.Target own = admin.target(AdminClient.REGION);
        this.former = new AdminClient(own);
        this.renewed = new AdminClient(own.withKey(keys.accessKey(), keys.secretKey()));
    }

    static SecretsStatus status(AdminClient client) throws AdminFailure {
        return client.get(SecretsStatus.class, "secrets");
    }

    /** Returns the finished renewal, as a call with its root key has shown it. */
    ListedRenewal follow() throws AdminFailure, InterruptedException {
        long soundNanos = System.nanoTime();
        for (long pause = FIRST_PAUSE_MILLIS; ; pause = Math.min(2 * pause, LONGEST_PAUSE_MILLIS)) {
            ListedRenewal seen;
            try {
                seen = look();
            } catch (AdminFailure | Answers.Unreadable e) {
                admin.progress("Waiting for the store: " + e.getMessage());
                requirePatience(soundNanos, "the state of the renewal is unknown: " + e.getMessage());
                Thread.sleep(pause);
                continue;
            }
            if (seen == null || !seen.id().equals(keys.renewal())) {
                throw new AdminFailure(
                        "another renewal has replaced this one; 'coffer admin secrets status' shows it. Keep "
                                + keys.file() + " until that has finished, because its keys may be in effect");
            }
            if (seen.step() == RenewalStep.DONE) {
                return seen;
            }
            if (seen.failed()) {
                throw new AdminFailure("the renewal has failed: " + RenewalText.obstacle(seen)
                        + ". Run the command again, and keep " + keys.file() + " until that has finished");
            }
            String obstacle = seen.step() == RenewalStep.PREPARED ? confirm() : show(seen);
            if (obstacle.isEmpty()) {
                soundNanos = System.nanoTime();
            } else {
                requirePatience(soundNanos, "the renewal has not finished: " + obstacle);
            }
            Thread.sleep(pause);
        }
    }

    /** Reads the state of the renewal. The new key is not tried while the former one works, because each refusal is audited. */
    private @Nullable ListedRenewal look() throws AdminFailure {
        if (!newKeyWorks) {
            try {
                ListedRenewal seen = status(former).renewal();
                if (seen == null
                        || seen.step() != RenewalStep.DONE
                        || !seen.id().equals(keys.renewal())) {
                    return seen;
                }
            } catch (AdminFailure e) {
                if (isPassing(e)) {
                    throw e;
                }
            }
        }
        ListedRenewal seen = status(renewed).renewal();
        newKeyWorks = true;
        return seen;
    }

    /** Returns the reason why the call must be repeated; empty after a success. */
    private String confirm() throws AdminFailure {
        try {
            former.send("POST", Map.of("id", keys.renewal()), "secrets", "renewal", "confirm");
            return "";
        } catch (AdminFailure e) {
            if (!isPassing(e)) {
                throw e;
            }
            return String.valueOf(e.getMessage());
        }
    }

    /** Whether a failure says nothing about the key or the request. */
    static boolean isPassing(AdminFailure failure) {
        return Set.of("", "ServiceUnavailable", "SlowDown", "InternalError", "Conflict")
                .contains(failure.code());
    }

    /** Prints a new step or warning, and returns the obstacle; empty if there is none. */
    private String show(ListedRenewal seen) {
        if (seen.step() != step) {
            step = seen.step();
            stepNanos = System.nanoTime();
            told.clear();
            admin.note(RenewalText.step(seen));
        }
        admin.progress(seen.awaited().isEmpty() ? "" : "Waiting for " + String.join(", ", seen.awaited()));
        boolean isLate = System.nanoTime() - stepNanos > USUAL_STEP.toNanos()
                || seen.trusted().stream()
                        .anyMatch(host -> !host.up() && seen.awaited().contains(host.name()));
        String obstacle = RenewalText.obstacle(seen);
        String warning = obstacle.isEmpty() && isLate ? RenewalText.awaited(seen) : obstacle;
        if (!warning.isEmpty() && told.add(warning)) {
            admin.warn(warning);
        }
        return obstacle;
    }

    private void requirePatience(long sinceNanos, String cause) throws AdminFailure {
        if (System.nanoTime() - sinceNanos > PATIENCE.toNanos()) {
            throw new AdminFailure(cause + ". The store continues without this command. Keep " + keys.file()
                    + ", and run the command again in that directory");
        }
    }

    @Override
    public void close() {
        former.close();
        renewed.close();
    }
}
