package io.coffer.gateway.api.admin.recovery;

import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.gateway.api.admin.route.Access;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.AdminScopeCheck;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Meaning;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.health.window.Incident;
import io.coffer.gateway.feature.health.window.Incidents;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** The timeline of a bucket's writes and losses, and the alarms about them. Thread-safe. */
public final class TimelineRoutes {
    private static final int MAX_STEPS = 2500;
    private static final int DEFAULT_STEPS = 200;
    private static final List<Long> ROUND_MINUTES = List.of(1L, 5L, 15L, 60L, 180L, 360L, 720L, 1440L);

    private final RecoverableBuckets buckets;
    private final RecoveryWindows windows;
    private final Incidents incidents;
    private final InstantSource clock;

    private TimelineRoutes(AdminDependencies dependencies, AdminScopeCheck reach, Incidents incidents) {
        this.buckets = new RecoverableBuckets(dependencies, reach);
        this.windows = new RecoveryWindows(dependencies.metadata(), dependencies.buckets());
        this.incidents = incidents;
        this.clock = dependencies.clock();
    }

    public record BucketTimeline(
            String bucket,
            @Meaning("The start of the first step.") String from,
            @Meaning("The end of the last step.") String to,
            long stepSeconds,
            @Meaning("Steps without activity are omitted.") List<TimelineStep> steps,

            @Meaning("The losses whose alarms are active, also outside the range.")
            List<UnusualLosses> unusualLosses) {}

    public record TimelineStep(
            @Meaning("The start of the step.") String time,
            long writes,
            long writtenBytes,

            @Meaning("The versions that were deleted, overwritten or hidden, except for short-lived lock files.")
            long losses,

            long lostBytes,

            @Meaning(
                    "The one with the most losses, or else writes: an access key, the ARN of a login, anonymous, (lifecycle), (forced deletion) or (rollback). Empty if it is unknown.")
            String actor,

            @Meaning("The moment before the first loss, to the microsecond; empty without losses.")
            String before) {
        static TimelineStep of(List<BucketActivity> actors) {
            BucketActivity sum = BucketActivity.sum(actors);
            BucketActivity main = Collections.max(
                    actors, Comparator.comparingLong(BucketActivity::losses).thenComparingLong(BucketActivity::writes));
            return new TimelineStep(
                    minute(main.minute()),
                    sum.writes(),
                    sum.writtenBytes(),
                    sum.losses(),
                    sum.lostBytes(),
                    main.actor(),
                    sum.losses() == 0 ? "" : Times.moment(sum.firstLossMicros() - 1));
        }
    }

    public record UnusualLosses(
            @Meaning("The moment before they began, to the microsecond.")
            String before,

            long losses,
            long lostBytes,
            @Meaning("Descriptions in English.") List<String> actors) {}

    public record AcknowledgedAlarms(
            String bucket,
            int alarms,

            @Meaning("The time at which they end. Each lasts for at least 30 minutes, so that its messages go out.")
            String end) {}

    public static List<Route> of(AdminDependencies dependencies, AdminScopeCheck reach, Incidents incidents) {
        TimelineRoutes routes = new TimelineRoutes(dependencies, reach, incidents);
        return List.of(
                route(
                                "GetBucketTimeline",
                                "GET buckets/{bucket}/timeline",
                                WindowRoutes.SHOWING,
                                "Shows the writes and losses of a bucket with a recovery window over time.")
                        .query(
                                Field.name(
                                        "from",
                                        "A time, or a duration before now. The default is one window before the end, or the bucket's creation if that is later."),
                                Field.name("to", "A time, or a duration before now. The default is now."),
                                Field.name(
                                        "step",
                                        "Whole minutes, such as 5m or 1d, for at most " + MAX_STEPS
                                                + " steps. The default gives up to " + DEFAULT_STEPS + "."))
                        .answers(BucketTimeline.class, routes::timeline),
                route(
                                "AcknowledgeBucketAlarms",
                                "POST buckets/{bucket}/acknowledge",
                                Access.OPERATIONS,
                                "Ends the alarms about a bucket's unusual losses and about its shorter recovery window.")
                        .answers(AcknowledgedAlarms.class, routes::acknowledge));
    }

    private BucketTimeline timeline(AdminRequest request) throws AdminException, RefusedException, RequestException {
        Bucket bucket = windowed(request);
        long now = clock.millis();
        long toMillis = Times.past("to", request.parameter("to"), now).orElse(now);
        long fromMillis = Math.max(
                0,
                Times.past("from", request.parameter("from"), now)
                        .orElse(Math.clamp(
                                bucket.createdMillis(),
                                toMillis - bucket.window().lengthMillis(),
                                toMillis)));
        if (fromMillis > toMillis) {
            throw AdminException.invalid("'from' must not be later than 'to'");
        }
        long first = TimeUnit.MILLISECONDS.toMinutes(fromMillis);
        long last = TimeUnit.MILLISECONDS.toMinutes(toMillis);
        long step = step(request, last - first);
        long from = first / step * step;
        long to = (last / step + 1) * step;
        List<TimelineStep> steps = windows.activity(bucket, from, to, step).stream()
                .collect(Collectors.groupingBy(BucketActivity::minute, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(TimelineStep::of)
                .toList();
        List<UnusualLosses> unusual = new ArrayList<>();
        for (Incident incident : incidents.activeIn(bucket.id())) {
            Incident.Losses lost = incident.losses();
            if (lost != null) {
                unusual.add(new UnusualLosses(
                        Times.moment(lost.beforeMicros()), lost.objects(), lost.bytes(), lost.actors()));
            }
        }
        return new BucketTimeline(
                bucket.qualifiedName(), minute(from), minute(to), TimeUnit.MINUTES.toSeconds(step), steps, unusual);
    }

    private static long step(AdminRequest request, long minutes) throws AdminException {
        long least = Math.ceilDiv(minutes, DEFAULT_STEPS);
        Duration step = Times.duration(
                "step",
                request.parameter("step"),
                Duration.ofMinutes(ROUND_MINUTES.stream()
                        .filter(round -> round >= least)
                        .findFirst()
                        .orElse(least)));
        if (step.toMinutes() < 1 || !step.equals(Duration.ofMinutes(step.toMinutes()))) {
            throw AdminException.invalid("'step' must be whole minutes, such as 5m or 1d");
        }
        if (minutes / step.toMinutes() > MAX_STEPS) {
            throw AdminException.invalid(
                    "the range has more than " + MAX_STEPS + " steps; shorten it, or give a longer 'step'");
        }
        return step.toMinutes();
    }

    private AcknowledgedAlarms acknowledge(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        List<Bucket> alarmed = new ArrayList<>();
        for (Bucket one : buckets.candidates(request)) {
            if (!incidents.activeIn(one.id()).isEmpty()) {
                alarmed.add(one);
            }
        }
        if (alarmed.isEmpty()) {
            throw new AdminException(
                    404, "NoSuchAlarm", "the bucket has no alarm about its losses or its recovery window");
        }
        Bucket bucket =
                RecoverableBuckets.only(alarmed.stream().filter(Bucket::isLive).toList(), alarmed);
        List<Incident> ended =
                incidents.acknowledge(bucket.id(), windows.history(bucket).clockMicros());
        return new AcknowledgedAlarms(
                bucket.qualifiedName(),
                ended.size(),
                Times.text(ended.stream().mapToLong(Incident::endMillis).reduce(clock.millis(), Math::max)));
    }

    private Bucket windowed(AdminRequest request) throws AdminException, RequestException {
        Bucket bucket = buckets.named(request);
        if (!bucket.window().isOn()) {
            throw new AdminException(
                    409, "NoRecoveryWindow", "the bucket has no recovery window, so it records no timeline");
        }
        return bucket;
    }

    private static String minute(long minute) {
        return Times.text(TimeUnit.MINUTES.toMillis(minute));
    }
}
