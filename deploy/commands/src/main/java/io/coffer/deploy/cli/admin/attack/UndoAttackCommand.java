package io.coffer.deploy.cli.admin.attack;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.MomentOption;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.gateway.api.admin.recovery.LossRoutes.ListedLosses;
import java.io.File;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code coffer admin undo-attack}. The alarms are acknowledged last, so an interrupted run can be repeated. */
@Command(
        name = "undo-attack",
        description =
                "Disable stolen keys, roll back the buckets with unusual losses, and give their backup programs new keys. It shows the plan and asks first. The exit code is 1 if a step has failed.")
public final class UndoAttackCommand extends Noun {
    @Parameters(
            paramLabel = "BUCKET",
            arity = "0..*",
            description = "Only these buckets, even if their alarms were acknowledged. Default: all with an open alarm")
    private List<String> names = new ArrayList<>();

    @Option(
            names = "--to",
            paramLabel = "TIME",
            converter = MomentOption.Resolved.class,
            description = "The moment before the attack. " + MomentOption.PAST + " Default: that of each alarm")
    private @Nullable String to;

    @Option(
            names = "--operator",
            paramLabel = "NAME",
            description =
                    "An operator whose session was stolen. Ends their sessions and requests, and disables all accounts, users and keys that are newer than the attack.")
    private List<String> operators = new ArrayList<>();

    @Option(
            names = "--key",
            paramLabel = "ID",
            description =
                    "A key that has leaked. Disables it, and the users and keys that it could have created since --since.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--since",
            paramLabel = "TIME",
            converter = MomentOption.Resolved.class,
            description =
                    "Disable all accounts, users and keys that are newer than this time. With --key, only those within its reach.")
    private @Nullable String since;

    @Option(names = "--dry-run", description = "Only show the plan.")
    private boolean dryRun;

    @Option(names = "--yes", description = "Do not ask for confirmation. A script must give it.")
    private boolean yes;

    /**
     * The plan in the output with {@code --json}.
     *
     * @param credentials the tasks that end them
     * @param changed the identities that were changed after the attack began
     */
    private record Plan(List<String> credentials, List<String> changed, List<AttackedBucket.Plan> buckets) {}

    @Override
    public Integer call() throws AdminFailure {
        if (operators.contains("root")) {
            throw misuse(
                    "The root's sessions end with its password and its keys, so replace those, and give --since instead of --operator root");
        }
        try (AdminClient client = admin.client()) {
            return run(client, new Steps(admin));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AdminFailure("the command was interrupted; run it again");
        }
    }

    private int run(AdminClient client, Steps steps) throws AdminFailure, InterruptedException {
        List<AttackedBucket> buckets = choose(client, steps);
        Credentials credentials = credentials(client, buckets);
        if (buckets.isEmpty() && credentials.isEmpty() && credentials.changed().isEmpty()) {
            explainNothingToUndo(steps);
            return steps.finish(null);
        }
        File directory = admin.connection().workingDirectory();
        if (!dryRun && buckets.stream().anyMatch(AttackedBucket::isTarget)) {
            TargetKeys.requireWritable(directory);
        }
        Plan plan = showPlan(buckets, credentials, steps);
        if (dryRun) {
            failForUnplannedRollbacks(plan, steps);
            return steps.finish(plan);
        }
        if (!yes) {
            Confirmation.insist(admin, "Carry out this plan?");
        }

        credentials.end(steps);
        List<AttackedBucket> repaired = repair(buckets, credentials, directory, steps);
        // This comes before the remaining credentials count as failures, because another run would not end them.
        boolean mustRepeat = steps.failures() > 0;
        failForRemainingCredentials(buckets, repaired, credentials, steps);
        warnOfChangedIdentities(credentials);
        adviseNextSteps(buckets, credentials, mustRepeat, steps);
        return steps.finish(plan);
    }

    private void explainNothingToUndo(Steps steps) {
        steps.print(
                names.isEmpty()
                        ? "There is nothing to undo, because no bucket has an open alarm UNUSUAL_LOSSES. The alarm can take a minute to appear. Without it, use 'coffer admin bucket rollback'."
                        : "There is nothing to undo, because the named buckets have already been rolled back. To choose another moment, give --to TIME.");
    }

    private Plan showPlan(List<AttackedBucket> buckets, Credentials credentials, Steps steps) {
        credentials.printPlan(steps);
        buckets.forEach(bucket -> credentials.remainingFor(bucket).forEach(admin::warn));
        List<AttackedBucket.Plan> rollbacks = new ArrayList<>();
        buckets.forEach(bucket -> rollbacks.add(bucket.plan(steps)));
        return new Plan(credentials.tasks(), List.copyOf(credentials.changed()), rollbacks);
    }

    private static void failForUnplannedRollbacks(Plan plan, Steps steps) {
        for (AttackedBucket.Plan bucket : plan.buckets) {
            if (bucket.problem() != null) {
                steps.fail("plan the rollback of " + bucket.bucket(), bucket.problem());
            }
        }
    }

    /** Rolls all buckets back. If the credentials have ended, it also reopens the buckets and acknowledges their alarms. Returns the reopened ones. */
    private static List<AttackedBucket> repair(
            List<AttackedBucket> buckets, Credentials credentials, File directory, Steps steps)
            throws InterruptedException {
        boolean isThiefOut = steps.failures() == 0;
        List<AttackedBucket> repaired = new ArrayList<>();
        for (AttackedBucket bucket : buckets) {
            boolean isRestored = bucket.restore(steps);
            // While the thief has a key, a higher quota would serve the thief, and the alarm is the only reminder of
            // that key.
            if (isThiefOut
                    && isRestored
                    && credentials.confirmEnd(bucket, steps)
                    && bucket.reopen(steps, directory)
                    && bucket.confirmRepair(steps)) {
                repaired.add(bucket);
                if (credentials.remainingFor(bucket).isEmpty()) {
                    bucket.acknowledge(steps);
                }
            }
        }
        return repaired;
    }

    /** Reports each credential that has caused losses and that this command does not end. */
    private static void failForRemainingCredentials(
            List<AttackedBucket> buckets, List<AttackedBucket> repaired, Credentials credentials, Steps steps) {
        for (AttackedBucket bucket : buckets) {
            String next = repaired.contains(bucket)
                    ? ". Then run 'coffer admin alarm acknowledge " + bucket.name() + "'"
                    : "";
            for (String remaining : credentials.remainingFor(bucket)) {
                steps.fail("end all credentials", remaining + next);
            }
        }
    }

    private void warnOfChangedIdentities(Credentials credentials) {
        credentials
                .withPassword()
                .forEach(user ->
                        admin.warn("the thief may have set the password of " + user + ", so replace or remove it"));
        if (!credentials.changed().isEmpty()) {
            admin.warn("these were changed after the attack began, and stay as they are, so check their rights: "
                    + String.join(", ", credentials.changed()).replaceAll("\\p{Cc}", "?"));
        }
    }

    private void adviseNextSteps(
            List<AttackedBucket> buckets, Credentials credentials, boolean mustRepeat, Steps steps) {
        if (steps.lacksCode()) {
            admin.warn(
                    "a one-time code from --code or COFFER_CODE is sent only after the plan, so it can expire first. Run the command at a terminal, where it asks for the code in time, or give a recovery code");
        }
        if (mustRepeat) {
            admin.warn("the attack is not wholly undone. Remove the causes above, and run the command again");
            buckets.stream()
                    .filter(bucket -> to == null && bucket.wasAcknowledged() && !bucket.needsChosenMoment())
                    .forEach(bucket -> admin.warn(
                            "the alarm of %s is acknowledged, so the same command may skip that bucket. Finish it with 'coffer admin undo-attack %1$s --to %s' and the other options of this run"
                                    .formatted(bucket.name(), bucket.moment())));
        } else if (credentials.reachesIdentities()) {
            steps.print(
                    "\nThe thief's buckets, and its changes to older keys, bucket policies, passwords and quotas, remain. Find them in the audit log.");
        }
    }

    private List<AttackedBucket> choose(AdminClient client, Steps steps) throws AdminFailure {
        List<AttackedBucket> all =
                client.list(ListedLosses.class, to == null ? Map.of() : Map.of("to", to), "unusual-losses").stream()
                        .map(one -> new AttackedBucket(admin, client, one, to))
                        .toList();
        for (String name : names) {
            if (all.stream().noneMatch(bucket -> bucket.isCalled(name))) {
                throw new AdminFailure(
                        "the bucket '" + name + "' has had no alarm about unusual losses in the last seven days."
                                + " Check its name, or restore it with 'coffer admin bucket rollback'");
            }
        }
        List<AttackedBucket> chosen = new ArrayList<>();
        for (AttackedBucket bucket : all) {
            boolean isNamed = names.stream().anyMatch(bucket::isCalled);
            boolean isWanted = bucket.wasAcknowledged()
                    ? isNamed && (!bucket.wasRestored() || to != null)
                    : isNamed || names.isEmpty();
            if (isWanted) {
                chosen.add(bucket);
            } else if (names.isEmpty() && !bucket.wasRestored()) {
                steps.print((bucket.needsChosenMoment()
                                ? "The bucket %s had unusual losses, which somebody has acknowledged. Unless you have repaired it, name it and give --to TIME."
                                : "The bucket %s had unusual losses, but somebody has acknowledged them. Name it to include it.")
                        .formatted(bucket.name()));
            }
        }
        return chosen;
    }

    private Credentials credentials(AdminClient client, List<AttackedBucket> buckets) throws AdminFailure {
        Credentials credentials = new Credentials(
                client, admin.connection().ownKey(AdminClient.REGION).accessKey());
        for (String operator : operators) {
            credentials.addOperator(operator);
        }
        for (String key : keys) {
            if (credentials.spares(key)) {
                throw misuse("The key " + key
                        + " signs this command or belongs to a host. Replace it, and give --since without --key");
            }
            credentials.addStolen(key, beginning(buckets));
        }
        for (AttackedBucket bucket : buckets) {
            for (String key : bucket.keys()) {
                credentials.addStolen(key, beginning(List.of(bucket)));
            }
        }
        if (!operators.isEmpty() || (since != null && keys.isEmpty())) {
            credentials.addNewerThan(beginning(buckets));
        }
        return credentials;
    }

    private Instant beginning(List<AttackedBucket> buckets) {
        return Optional.ofNullable(since != null ? since : to)
                .map(Instant::parse)
                .or(() -> buckets.stream().map(AttackedBucket::moment).min(Instant::compareTo))
                .orElseThrow(() -> misuse("No alarm tells when the attack began, so give --since TIME"));
    }
}
