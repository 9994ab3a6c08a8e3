package io.coffer.deploy.cli.admin.attack;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.bucket.RollbackPlan;
import io.coffer.deploy.cli.admin.bucket.RollbackWatch;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.quota.ListedQuota;
import io.coffer.gateway.api.admin.recovery.LossRoutes.ListedLosses;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes;
import io.coffer.gateway.api.admin.recovery.RollbackRoutes.RollbackStatus;
import io.coffer.gateway.api.admin.recovery.TimelineRoutes.AcknowledgedAlarms;
import io.coffer.gateway.api.admin.recovery.WindowRoutes.ShownWindow;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import java.io.File;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A bucket with unusual losses, and the steps that bring it back into service. */
final class AttackedBucket {
    private static final String ROLLBACK_RUNNING = "RollbackRunning";

    private final Invocation admin;
    private final AdminClient client;
    private final ListedLosses losses;
    private final String name;
    private final Instant moment;
    private final boolean isChosen;

    /** The cause of a failure to plan the rollback, which the operator has then not confirmed. */
    private @Nullable AdminFailure planFailure;

    /** The start of the last rollback before the plan; empty if there was none. */
    private String rollbackBeforePlan = "";

    /** The losses as they were last read. After the rollback, they name the senders that have appeared since the plan. */
    private ListedLosses latest;

    /**
     * The plan for a bucket in the output with {@code --json}. A bucket that is already restored has neither a rollback nor a problem.
     *
     * @param problem the reason why no rollback could be planned
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    record Plan(
            String bucket,
            RollbackRoutes.@Nullable RollbackPlan rollback,
            @Nullable String problem) {}

    /** @param chosen replaces the moment of the alarm; null for none */
    AttackedBucket(Invocation admin, AdminClient client, ListedLosses losses, @Nullable String chosen) {
        this.admin = admin;
        this.client = client;
        this.losses = losses;
        this.latest = losses;
        this.name = losses.bucket();
        this.isChosen = chosen != null;
        this.moment = Instant.parse(chosen != null ? chosen : losses.before());
    }

    String name() {
        return name;
    }

    Instant moment() {
        return moment;
    }

    boolean isCalled(String given) {
        return given.equals(name) || given.equals(exactName());
    }

    /** Whether a rollback or other losses put the moment of its alarm in doubt. */
    boolean needsChosenMoment() {
        return losses.state().equals("needs-moment");
    }

    /** Whether it was back at the moment before this command. A second rollback would remove the backups that have arrived since. */
    boolean wasRestored() {
        return isRestored(losses);
    }

    private static boolean isRestored(ListedLosses item) {
        return item.state().equals("restored");
    }

    boolean wasAcknowledged() {
        return losses.acknowledged();
    }

    List<String> keys() {
        return texts(ListedLosses::enabledKeys);
    }

    List<String> logins() {
        return texts(ListedLosses::logins);
    }

    List<String> otherSenders() {
        return texts(ListedLosses::otherSenders);
    }

    private List<String> texts(Function<ListedLosses, List<String>> member) {
        return Stream.of(losses, latest)
                .flatMap(item -> member.apply(item).stream())
                .distinct()
                .toList();
    }

    /**
     * Reads its senders again, and returns the keys that are still enabled.
     *
     * @param isWanted chooses among the senders that no alarm names
     */
    List<String> readEnabledKeys(Predicate<String> isWanted) throws AdminFailure {
        latest = listed(queryOfRepair())
                .findFirst()
                .orElseThrow(() -> new AdminFailure("the store no longer lists the losses of the bucket"));
        return Stream.concat(
                        latest.enabledKeys().stream(),
                        latest.otherSenders().stream().filter(isWanted))
                .toList();
    }

    boolean isTarget() {
        return !losses.program().isEmpty();
    }

    private String exactName() {
        return losses.exactName();
    }

    private Map<String, Object> order() {
        return Map.of("to", moment.toString());
    }

    /** Prints the plan unless the output is JSON, and returns it. */
    Plan plan(Steps steps) {
        Plan plan = new Plan(name, null, null);
        if (wasRestored()) {
            steps.print("The bucket " + name + " has already been rolled back.");
        } else {
            try {
                if (needsChosenMoment()) {
                    throw momentInDoubt();
                }
                rollbackBeforePlan = readLastRollback();
                RollbackPlan rollback = RollbackPlan.ask(admin, client, exactName(), order());
                plan = new Plan(name, rollback.total(), null);
                if (!admin.printsJson()) {
                    rollback.print(admin, moment.toString(), null);
                }
            } catch (AdminFailure e) {
                planFailure = e;
                steps.print("The bucket %s cannot be rolled back, so it %s: %s\n"
                        .formatted(name, isTarget() ? "gets no new key" : "stays as it is", e.getMessage()));
                return new Plan(name, null, e.getMessage());
            }
        }
        if (isTarget()) {
            steps.print("The backup target %s gets a new key%s.\n"
                    .formatted(
                            name,
                            raisedQuota() == 0
                                    ? ""
                                    : ", and its quota rises from %s to %s, because the thief's data still count"
                                            .formatted(
                                                    DataSize.ofBytes(quota()).rounded(),
                                                    DataSize.ofBytes(raisedQuota())
                                                            .rounded())));
        }
        return plan;
    }

    private AdminFailure momentInDoubt() {
        List<String> moments = texts(ListedLosses::moments);
        return new AdminFailure(
                "it has had a rollback or several alarms, so the moment of its alarm may undo a repair or keep a thief's data. "
                        + (moments.isEmpty()
                                ? ""
                                : "Losses began just after " + String.join(", and just after ", moments) + ". ")
                        + ("Choose the last good moment, perhaps with 'coffer admin bucket timeline %s', and run 'coffer admin undo-attack %1$s --to TIME'"
                                        + (wasAcknowledged()
                                                ? " unless you have already repaired it"
                                                : ". If it is already repaired, run 'coffer admin alarm acknowledge %1$s'"))
                                .formatted(name));
    }

    private long quota() {
        return losses.quotaBytes();
    }

    private long raisedQuota() {
        return losses.raisedQuotaBytes();
    }

    /** Returns whether all objects are back. */
    boolean restore(Steps steps) throws InterruptedException {
        return (wasRestored() || steps.take("roll back " + name, this::rollBack))
                && steps.take("keep the recovery window of " + name, this::keepWindow);
    }

    private String rollBack() throws AdminFailure, InterruptedException {
        if (planFailure != null) {
            throw planFailure;
        }
        if (listed(isChosen ? queryOfRepair() : Map.of()).noneMatch(this::isAsPlanned)
                || !readLastRollback().equals(rollbackBeforePlan)) {
            throw new AdminFailure(
                    "its plan is out of date, because another rollback or further losses have followed it");
        }
        RollbackWatch watch = new RollbackWatch(admin, client);
        RollbackStatus status = watch.await(startRollback());
        if (!admin.printsJson()) {
            admin.print("");
            watch.printResult(status);
        }
        if (!RollbackWatch.isComplete(status)) {
            throw new AdminFailure(
                    "some objects are not restored; see 'coffer admin bucket rollback-status " + name + "'");
        }
        return admin.printsJson()
                ? "The bucket %s is rolled back to %s. %s"
                        .formatted(name, moment, RollbackWatch.unreadBytes(status))
                        .strip()
                : "";
    }

    /** Whether the losses are still those of the plan. While it waited for its confirmation, somebody else may have repaired the bucket. */
    private boolean isAsPlanned(ListedLosses item) {
        return item.state().equals(losses.state()) && (isChosen || item.before().equals(losses.before()));
    }

    /**
     * Returns the start of the last rollback; empty if there was none. A running rollback is refused, because it can end, and new backups can follow
     * it, while the plan waits for its confirmation.
     */
    private String readLastRollback() throws AdminFailure {
        try {
            RollbackStatus last = client.get(RollbackStatus.class, "buckets", exactName(), "rollback");
            if (RollbackWatch.isRunning(last)) {
                throw rollbackRunning();
            }
            return last.started();
        } catch (AdminFailure e) {
            if (!e.code().equals("NoSuchRollback")) {
                throw e;
            }
            return "";
        }
    }

    private JsonNode startRollback() throws AdminFailure {
        try {
            return client.post(order(), "buckets", exactName(), "rollback");
        } catch (AdminFailure e) {
            throw e.code().equals(ROLLBACK_RUNNING) ? rollbackRunning() : e;
        }
    }

    private AdminFailure rollbackRunning() {
        return new AdminFailure(
                ("a rollback of it is running, perhaps from an interrupted run of this command."
                                + " Wait for it with 'coffer admin bucket rollback-status %s --wait'. If it is not yours, stop it with 'coffer admin bucket cancel-rollback %1$s'")
                        .formatted(name),
                ROLLBACK_RUNNING);
    }

    /** Cancels a pending shortening of the recovery window. The acknowledgement would otherwise end its alarm while it is still pending. */
    private String keepWindow() throws AdminFailure {
        if (readWindow().nextLengthFrom().isEmpty()) {
            return "";
        }
        client.edit(() -> {
            ShownWindow window = readWindow();
            Map<String, String> same = Map.of("length", window.lengthSeconds() + "s");
            client.replace(window.revision(), same, "buckets", name, "window");
        });
        return "The shortening of the recovery window of " + name + " is cancelled.";
    }

    private ShownWindow readWindow() throws AdminFailure {
        return client.get(ShownWindow.class, "buckets", name, "window");
    }

    /** Gives a backup target room and a new key, and returns whether that has succeeded. */
    boolean reopen(Steps steps, File directory) throws InterruptedException {
        return !isTarget()
                || (steps.take("raise the quota of " + name, this::raiseQuota)
                        && steps.take("give " + name + " a new key", () -> newKey(directory))
                        && steps.take("check the quota of " + name, this::checkRoom));
    }

    /** Warns if the quota is still nearly full. Full disks limit its rise, and the thief may have written more since the plan. */
    private String checkRoom() throws AdminFailure {
        if (quota() == 0) {
            return "";
        }
        ListedQuota present = client.get(ListedQuota.class, "buckets", name, "quota");
        long limit = Objects.requireNonNullElse(present.bytes(), 0L);
        long used = present.usedBytes();
        if (limit > 0 && 100.0 * used / limit >= TargetFitness.NEARLY_FULL_PERCENT) {
            admin.warn(("%s still uses %s of its quota of %s, so new backups may fail."
                            + " Add disks if 'coffer admin status' shows little free space, and raise the quota with 'coffer admin quota set %1$s --bytes SIZE'")
                    .formatted(
                            name,
                            DataSize.ofBytes(used).rounded(),
                            DataSize.ofBytes(limit).rounded()));
        }
        return "";
    }

    private String raiseQuota() throws AdminFailure {
        if (raisedQuota() == 0) {
            return "";
        }
        client.send("PATCH", Map.of("bytes", raisedQuota()), "buckets", name, "quota");
        return "The quota of %s is %s now. When the thief's data have expired, lower it with 'coffer admin quota set %1$s --bytes %s'."
                .formatted(
                        name,
                        DataSize.ofBytes(raisedQuota()).rounded(),
                        DataSize.ofBytes(quota()).shortest().replace(" ", ""));
    }

    private String newKey(File directory) throws AdminFailure {
        return new TargetKeys(admin, client, directory).give(name, losses.ownerId(), losses.program());
    }

    /** Returns whether it is still restored. An acknowledgement would otherwise hide the later losses. */
    boolean confirmRepair(Steps steps) throws InterruptedException {
        return steps.take("confirm the repair of " + name, () -> {
            if (listed(queryOfRepair()).noneMatch(AttackedBucket::isRestored)) {
                throw new AdminFailure(
                        "the bucket has lost further objects since its rollback, or its metadata did not answer. Look for their sender with 'coffer admin bucket timeline "
                                + name + "'");
            }
            return "";
        });
    }

    /**
     * Acknowledges an open alarm. If it was acknowledged earlier, the rollback's own losses may raise it again. A second acknowledgement must not
     * cover those, because a thief could hide losses in the same way.
     */
    void acknowledge(Steps steps) throws InterruptedException {
        steps.take("acknowledge the alarm of " + name, () -> {
            if (!hasOpenAlarm()) {
                return !wasRestored()
                        ? "The alarm of %s was acknowledged earlier, so the rollback may raise it again in the next minutes. End it then with 'coffer admin alarm acknowledge %1$s'."
                                .formatted(name)
                        : "";
            }
            AcknowledgedAlarms alarms = Answers.read(
                    AcknowledgedAlarms.class, client.post(Map.of(), "buckets", exactName(), "acknowledge"));
            return "The alarm of %s is acknowledged, and ends at %s.".formatted(name, alarms.end());
        });
    }

    private Map<String, String> queryOfRepair() {
        return wasRestored() && !isChosen ? Map.of() : Map.of("to", moment.toString());
    }

    private boolean hasOpenAlarm() throws AdminFailure {
        return listed(Map.of()).anyMatch(one -> !one.acknowledged());
    }

    /** Reads the losses of this bucket again. The result is empty if the store no longer lists them. */
    private Stream<ListedLosses> listed(Map<String, String> query) throws AdminFailure {
        return client.list(ListedLosses.class, query, "unusual-losses").stream()
                .filter(one -> one.exactName().equals(exactName()));
    }
}
