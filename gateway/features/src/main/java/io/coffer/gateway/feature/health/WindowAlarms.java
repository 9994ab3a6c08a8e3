package io.coffer.gateway.feature.health;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.feature.health.window.Incident;
import io.coffer.gateway.feature.health.window.Incidents;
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
                alarms.add(losses(named.bucket(), incident.losses(), named.dueMillis(), nowMillis));
            }
            if (incident.shortening() != null) {
                alarms.add(shortening(named.bucket(), incident.shortening().lengthMillis(), named.dueMillis()));
            }
        }
        survey.others().stream()
                .collect(Collectors.groupingBy(
                        one -> one.losses() == null ? AlarmKind.WINDOW_SHORTENING : AlarmKind.UNUSUAL_LOSSES,
                        Collectors.counting()))
                .forEach((kind, count) -> alarms.add(kind.of(
                        Wording.count(count, "more bucket"),
                        "Too many buckets have this alarm to name them all.",
                        "Deal with the named buckets and acknowledge their alarms, so that the next ones appear.")));
        return alarms;
    }

    /** The subject has the time, so that new losses are announced while the alarm about earlier ones lasts. */
    private static Alarm losses(Bucket bucket, Incident.Losses losses, long releaseMillis, long nowMillis) {
        Instant before = Instant.EPOCH.plus(losses.beforeMicros(), ChronoUnit.MICROS);
        return AlarmKind.UNUSUAL_LOSSES.of(
                "bucket " + bucket.nameIn("") + " at " + Wording.time(before.toEpochMilli()),
                "The bucket has lost %s with %s%s through %s.%s The moment before it began is %s. %s%s"
                        .formatted(
                                Wording.count(losses.objects(), "object"),
                                Wording.size(losses.bytes()),
                                losses.vitalKey() == null ? ", far more than usual," : "",
                                Wording.list(losses.actors().stream()),
                                losses.vitalKey() == null
                                        ? ""
                                        : " The file " + losses.vitalKey()
                                                + " is among them, and no backup can be read without it.",
                                before,
                                releaseMillis > nowMillis
                                        ? "The window keeps the first of these objects until about "
                                                + Wording.time(releaseMillis) + '.'
                                        : "The first of these objects have already left the window.",
                                bucket.isLive() ? "" : " The bucket is deleted, and a rollback brings it back."),
                ("If this was not intended, disable the key with 'coffer admin key disable ID', or disable the login, or correct the lifecycle rules. Inspect the data with 'coffer admin bucket view create %1$s --at %2$s --as NAME',"
                                + " and restore them with 'coffer admin bucket rollback %1$s --to %2$s'. End the alarm with 'coffer admin alarm acknowledge %1$s'.")
                        .formatted(bucket.qualifiedName(), before));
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
