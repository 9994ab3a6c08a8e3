package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.feature.health.window.Incident;
import io.coffer.gateway.feature.health.window.Incidents;
import io.coffer.gateway.feature.health.window.Response;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The alarms about buckets with a recovery window. */
final class WindowAlarms {
    private WindowAlarms() {}

    static List<Alarm> of(Incidents.Survey survey, long nowMillis) {
        List<Alarm> alarms = new ArrayList<>();
        for (Incidents.Named named : survey.named()) {
            Incident incident = named.incident();
            if (incident.losses() != null) {
                alarms.add(withState(named, losses(named, incident.losses(), nowMillis), "timeline"));
            }
            if (incident.shortening() != null) {
                alarms.add(withState(
                        named,
                        shortening(named.bucket(), incident.shortening().lengthMillis(), named.dueMillis()),
                        "window"));
            }
        }
        survey.others().stream()
                .collect(Collectors.groupingBy(
                        one -> one.losses() == null ? AlarmKind.WINDOW_SHORTENING : AlarmKind.UNUSUAL_LOSSES,
                        Collectors.counting()))
                .forEach((kind, count) -> alarms.add(kind.of(
                        count(count, "more bucket"),
                        "Too many buckets have this alarm to name them all.",
                        "Deal with the named buckets and acknowledge their alarms, so that the next ones appear.")));
        return alarms;
    }

    /** @param command the one that shows the affected part of the bucket */
    private static Alarm withState(Incidents.Named named, Alarm alarm, String command) {
        return named.incident().acknowledgedMicros() == 0
                ? alarm
                : alarm.acknowledged(
                        named.incident().endMillis(),
                        "Check the bucket with 'coffer admin bucket %s %s', and find the sender in the audit log."
                                .formatted(command, named.bucket().qualifiedName()));
    }

    /** The subject has the times, so that new losses are announced while the alarm about earlier ones lasts. */
    private static String subject(Bucket bucket, Incident.Losses losses) {
        String first = "bucket " + bucket.nameIn("") + " at "
                + Wording.time(moment(losses.beforeMicros()).toEpochMilli());
        Long resumed = losses.resumedMicros();
        return resumed == null
                ? first
                : first + ", and again after " + Wording.time(moment(resumed).toEpochMilli());
    }

    private static Alarm losses(Incidents.Named named, Incident.Losses losses, long nowMillis) {
        Bucket bucket = named.bucket();
        Instant before = moment(losses.beforeMicros());
        return AlarmKind.UNUSUAL_LOSSES.of(
                subject(bucket, losses),
                "The bucket has lost %s with %s%s through %s.%s The moment before it began is %s.%s %s%s"
                        .formatted(
                                count(losses.objects(), "object"),
                                Wording.size(losses.bytes()),
                                losses.vitalKey() == null ? ", far more than usual," : "",
                                Wording.list(losses.actors().stream()),
                                losses.vitalKey() == null || named.response().isRestored()
                                        ? ""
                                        : " The file " + losses.vitalKey()
                                                + " is among them, and no backup can be read without it.",
                                before,
                                lastRollback(named.response()),
                                named.dueMillis() > nowMillis
                                        ? "The window keeps the first of these objects until about "
                                                + Wording.time(named.dueMillis()) + '.'
                                        : "The first of these objects have already left the window.",
                                bucket.isLive() ? "" : " The bucket is deleted, and a rollback brings it back."),
                remainingSteps(bucket, losses, named.response()));
    }

    private static String lastRollback(Response response) {
        Rollback rollback = response.rollback();
        return rollback == null
                ? ""
                : " A rollback to %s was started at %s%s."
                        .formatted(
                                moment(rollback.order().momentMicros()),
                                Wording.time(moment(rollback.id()).toEpochMilli()),
                                response.isRestored()
                                        ? ", and has restored the bucket"
                                        : ", but may not have undone all these losses");
    }

    /** The console makes its buttons from these commands. */
    private static String remainingSteps(Bucket bucket, Incident.Losses losses, Response response) {
        List<String> steps = new ArrayList<>();
        response.enabledKeys()
                .forEach(key -> steps.add("Disable the key with 'coffer admin key disable " + key + "'."));
        if (losses.involveLogin()) {
            steps.add("Disable the login.");
        }
        if (losses.involveLifecycle()) {
            steps.add("Correct the lifecycle rules.");
        }
        if (!response.isRestored()) {
            steps.add(
                    "Inspect the data with 'coffer admin bucket view create %1$s --at %2$s --as NAME', and restore them with 'coffer admin bucket rollback %1$s --to %2$s'."
                            .formatted(bucket.qualifiedName(), moment(losses.beforeMicros())));
        }
        if (response.state() == Response.State.NEEDS_MOMENT) {
            steps.add(
                    "A rollback or other losses may call for another moment, so first check it with 'coffer admin bucket timeline %s'."
                            .formatted(bucket.qualifiedName()));
        }
        if (!steps.isEmpty()) {
            steps.addFirst("If this was not intended, run 'coffer admin undo-attack " + bucket.qualifiedName()
                    + "', or take these steps yourself.");
        }
        if (!response.program().isEmpty()) {
            steps.add(
                    "If the backup program has no new key yet, make one with 'coffer admin backup-target %s --for %s%s --existing'."
                            .formatted(
                                    bucket.resourceName(),
                                    response.program(),
                                    response.account().isEmpty() ? "" : " --account " + response.account()));
        }
        steps.add("End the alarm with 'coffer admin alarm acknowledge " + bucket.qualifiedName() + "'.");
        return String.join(" ", steps);
    }

    private static Instant moment(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }

    private static Alarm shortening(Bucket bucket, long lengthMillis, long dueMillis) {
        String present = length(bucket.window().lengthMillis());
        return AlarmKind.WINDOW_SHORTENING.of(
                "bucket " + bucket.qualifiedName(),
                "Its recovery window of %s will be %s at about %s."
                        .formatted(
                                present,
                                lengthMillis == 0 ? "switched off" : "shortened to " + length(lengthMillis),
                                Wording.time(dueMillis)),
                ("If this was not intended, cancel it with 'coffer admin bucket window %1$s %2$s', and find the sender in the audit log."
                                + " Otherwise end the alarm with 'coffer admin alarm acknowledge %1$s'.")
                        .formatted(bucket.qualifiedName(), present));
    }

    private static String length(long millis) {
        return Durations.print(Duration.ofMillis(millis)).replace(" ", "");
    }
}
