package io.coffer.deploy.cli.admin.attack;

import io.coffer.common.unit.DataSize;
import io.coffer.deploy.cli.admin.bucket.RollbackPlan;
import io.coffer.deploy.cli.admin.bucket.RollbackWatch;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Invocation;
import io.coffer.gateway.feature.health.fitness.TargetFitness;
import java.io.File;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** A bucket with unusual losses, and the steps that bring it back into service. */
final class AttackedBucket {
    private static final String ROLLBACK_RUNNING = "RollbackRunning";

    private final Invocation admin;
    private final AdminClient client;
    private final JsonNode losses;
    private final String name;
    private final Instant moment;
    private final boolean isChosen;

    /** The cause of a failure to plan the rollback, which the operator has then not confirmed. */
    private @Nullable AdminFailure planFailure;

    /** The start of the last rollback before the plan; empty if there was none. */
    private String rollbackBeforePlan = "";

    /** Its item after the rollback, which names the senders that have appeared since the plan. */
    private JsonNode latest;

    /**
     * @param losses an item of the route ListUnusualLosses
     * @param chosen replaces the moment of the alarm; null for none
     */
    AttackedBucket(Invocation admin, AdminClient client, JsonNode losses, @Nullable String chosen) {
        this.admin = admin;
        this.client = client;
        this.losses = losses;
        this.latest = losses;
        this.name = losses.path("bucket").asString();
        this.isChosen = chosen != null;
        this.moment =
                Instant.parse(chosen != null ? chosen : losses.path("before").asString());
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
        return losses.path("state").asString().equals("needs-moment");
    }

    /** Whether it was back at the moment before this command. A second rollback would remove the backups that have arrived since. */
    boolean wasRestored() {
        return isRestored(losses);
    }

    private static boolean isRestored(JsonNode item) {
        return item.path("state").asString().equals("restored");
    }

    boolean wasAcknowledged() {
        return losses.path("acknowledged").asBoolean();
    }

    List<String> keys() {
        return texts("enabledKeys");
    }

    List<String> logins() {
        return texts("logins");
    }

    List<String> otherSenders() {
        return texts("otherSenders");
    }

    private List<String> texts(String member) {
        return Stream.of(losses, latest)
                .flatMap(item -> item.path(member).valueStream())
                .map(JsonNode::asString)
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
        Stream<String> named = latest.path("enabledKeys").valueStream().map(JsonNode::asString);
        Stream<String> others = latest.path("otherSenders").valueStream().map(JsonNode::asString);
        return Stream.concat(named, others.filter(isWanted)).toList();
    }

    boolean isTarget() {
        return !losses.path("program").asString().isEmpty();
    }

    private String exactName() {
        return losses.path("exactName").asString();
    }

    private Map<String, Object> order() {
        return Map.of("to", moment.toString());
    }

    /** Prints the plan unless the output is JSON, and returns it. */
    ObjectNode plan(Steps steps) {
        ObjectNode plan = JsonNodeFactory.instance.objectNode().put("bucket", name);
        if (wasRestored()) {
            steps.tell("The bucket " + name + " has already been rolled back.");
        } else {
            try {
                if (needsChosenMoment()) {
                    throw momentInDoubt();
                }
                rollbackBeforePlan = readLastRollback();
                RollbackPlan rollback = RollbackPlan.ask(admin, client, exactName(), order());
                plan.set("rollback", rollback.json());
                if (!admin.printsJson()) {
                    rollback.print(admin, moment.toString(), null);
                }
            } catch (AdminFailure e) {
                planFailure = e;
                plan.put("problem", e.getMessage());
                steps.tell("The bucket %s cannot be rolled back, so it %s: %s\n"
                        .formatted(name, isTarget() ? "gets no new key" : "stays as it is", e.getMessage()));
                return plan;
            }
        }
        if (isTarget()) {
            steps.tell("The backup target %s gets a new key%s.\n"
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
        List<String> moments = texts("moments");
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
        return losses.path("quotaBytes").asLong();
    }

    private long raisedQuota() {
        return losses.path("raisedQuotaBytes").asLong();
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
        JsonNode status = watch.await(startRollback());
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

    /** The plan may have waited for its confirmation while somebody else repaired the bucket and new backups arrived. */
    private boolean isAsPlanned(JsonNode item) {
        return item.path("state").equals(losses.path("state"))
                && (isChosen || item.path("before").equals(losses.path("before")));
    }

    /** Refuses a running one, because it can end, and new backups can follow it, while the plan waits for its confirmation. */
    private String readLastRollback() throws AdminFailure {
        try {
            JsonNode last = client.get("buckets", exactName(), "rollback");
            if (RollbackWatch.isRunning(last)) {
                throw rollbackRunning();
            }
            return last.path("started").asString("");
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

    /** The acknowledgement would also end the alarm about a shortening. */
    private String keepWindow() throws AdminFailure {
        if (client.get("buckets", name, "window")
                .path("nextLengthFrom")
                .asString("")
                .isEmpty()) {
            return "";
        }
        client.edit(() -> {
            JsonNode window = client.get("buckets", name, "window");
            Map<String, String> same =
                    Map.of("length", window.path("lengthSeconds").asLong() + "s");
            client.replace(window.path("revision").asString(""), same, "buckets", name, "window");
        });
        return "The shortening of the recovery window of " + name + " is cancelled.";
    }

    /** Gives a backup target room and a new key, and returns whether that has succeeded. */
    boolean reopen(Steps steps, File directory) throws InterruptedException {
        return !isTarget()
                || (steps.take("raise the quota of " + name, this::raiseQuota)
                        && steps.take("give " + name + " a new key", () -> newKey(directory))
                        && steps.take("check the quota of " + name, this::checkRoom));
    }

    /** Full disks limit the rise of the quota, and the thief may have written more since the plan. */
    private String checkRoom() throws AdminFailure {
        if (quota() == 0) {
            return "";
        }
        JsonNode present = client.get("buckets", name, "quota");
        long limit = present.path("bytes").asLong(0);
        long used = present.path("usedBytes").asLong(0);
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
        return new TargetKeys(admin, client, directory)
                .give(
                        name,
                        losses.path("ownerId").asString(),
                        losses.path("program").asString());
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

    /** An earlier acknowledgement does not cover the losses of the rollback. A second one must not either, or a thief could hide losses by it. */
    void acknowledge(Steps steps) throws InterruptedException {
        steps.take("acknowledge the alarm of " + name, () -> {
            if (!hasOpenAlarm()) {
                return !wasRestored()
                        ? "The alarm of %s was acknowledged earlier, so the rollback may raise it again in the next minutes. End it then with 'coffer admin alarm acknowledge %1$s'."
                                .formatted(name)
                        : "";
            }
            JsonNode alarms = client.post(Map.of(), "buckets", exactName(), "acknowledge");
            return "The alarm of %s is acknowledged, and ends at %s."
                    .formatted(name, alarms.path("end").asString());
        });
    }

    private Map<String, String> queryOfRepair() {
        return wasRestored() && !isChosen ? Map.of() : Map.of("to", moment.toString());
    }

    private boolean hasOpenAlarm() throws AdminFailure {
        return listed(Map.of()).anyMatch(one -> !one.path("acknowledged").asBoolean());
    }

    /** Its present item of the route. */
    private Stream<JsonNode> listed(Map<String, String> query) throws AdminFailure {
        return client.list(query, "unusual-losses")
                .valueStream()
                .filter(one -> one.path("exactName").asString().equals(exactName()));
    }
}
