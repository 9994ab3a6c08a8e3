package io.coffer.gateway.feature.health.window;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.id.BucketId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.identity.IdentityQuery;
import io.coffer.common.metadata.identity.ResolvedReply;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.usage.WindowSample;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectLookup;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records {@link Incidents}. It works on the samples that the usage records need anyway, and reads the activity only of the buckets that have lost something since
 * the last sample. Without windows it makes no call. One thread runs its steps.
 */
public final class WindowWatch implements Step {
    private static final int BUCKETS_PER_STEP = 100;
    private static final int REST_FACTOR = 4;
    private static final int MAX_MOMENTS = 10;
    private static final int NAMED_ACTORS = 3;
    private static final int MAX_ACTOR_CHARS = 200;

    /** The minutes that it catches up after a pause. They are fewer than an incident lasts, so none comes back after a restart. */
    private static final long CATCH_UP = 3 * UsualLosses.DAY;

    private final MetadataService metadata;
    private final BucketService buckets;
    private final RecoveryWindows windows;
    private final InstantSource clock;
    private final Incidents incidents;
    private final Signal sampled = new Signal();
    private final AtomicReference<@Nullable List<WindowSample>> offered = new AtomicReference<>();
    private final Deque<WindowSample> due = new ArrayDeque<>();
    private final Map<BucketId, WindowSample> examined = new HashMap<>();
    private final Map<BucketId, Learned> learned = new HashMap<>();
    private final Map<BucketId, Counts> counts = new HashMap<>();

    private record Learned(long hour, UsualLosses usual) {}

    /** The objects of a bucket at a minute, and at least an hour before it. */
    private record Counts(long minute, long objects, long earlier) {
        static final Counts NONE = new Counts(0, 0, 0);

        Counts then(long now, long present) {
            return now - minute < UsualLosses.HOUR ? this : new Counts(now, present, objects);
        }
    }

    public WindowWatch(MetadataService metadata, BucketService buckets, InstantSource clock) {
        this.metadata = metadata;
        this.buckets = buckets;
        this.windows = new RecoveryWindows(metadata, buckets);
        this.clock = clock;
        this.incidents = new Incidents(metadata, buckets, clock);
    }

    public Incidents incidents() {
        return incidents;
    }

    public Job job() {
        return Job.of(JobKind.WINDOW_WATCH, this, Duration.ZERO, Duration.ofMinutes(1))
                .wokenBy(sampled)
                .resting(REST_FACTOR)
                .abandonedAfter(Duration.ZERO);
    }

    /** Hands over the samples of all buckets with a window. Any thread may call it. */
    public void offer(Collection<WindowSample> samples) {
        if (!samples.isEmpty() || incidents.mayExist()) {
            offered.set(List.copyOf(samples));
            sampled.raise();
        }
    }

    @Override
    public Progress run() throws RefusedException, RequestException {
        List<WindowSample> samples = due.isEmpty() ? offered.getAndSet(null) : null;
        if (samples != null) {
            Set<BucketId> present = samples.stream().map(WindowSample::bucket).collect(Collectors.toSet());
            examined.keySet().retainAll(present);
            learned.keySet().retainAll(present);
            counts.keySet().retainAll(present);
            long now = TimeUnit.MILLISECONDS.toMinutes(clock.millis());
            samples.forEach(one -> counts.put(one.bucket(), countsOf(one).then(now, one.objects())));
            samples.stream()
                    .filter(this::hasNewLosses)
                    .sorted(Comparator.comparingLong(WindowSample::lossMinute))
                    .forEach(due::addFirst);
            incidents.forgetErased(present);
            incidents.setShortenings(windows.shortenings());
        }
        List<Incident> known = due.isEmpty() ? List.of() : incidents.all();
        for (int i = 0; i < BUCKETS_PER_STEP && !due.isEmpty(); i++) {
            // A bucket that fails holds up no other, and comes back with the next samples.
            WindowSample sample = due.removeFirst();
            examine(sample, known);
            examined.put(sample.bucket(), sample);
        }
        return due.isEmpty() ? Progress.DONE : Progress.MORE;
    }

    private Counts countsOf(WindowSample sample) {
        return counts.getOrDefault(sample.bucket(), Counts.NONE);
    }

    private boolean hasNewLosses(WindowSample sample) {
        WindowSample last = examined.get(sample.bucket());
        boolean isRecent = sample.lossMinute() > TimeUnit.MILLISECONDS.toMinutes(clock.millis()) - CATCH_UP;
        return isRecent
                && (last == null || last.lossMinute() != sample.lossMinute() || last.lossMark() != sample.lossMark());
    }

    /** Examines the hour before each minute with new losses. */
    private void examine(WindowSample sample, List<Incident> known) throws RefusedException, RequestException {
        Bucket bucket = buckets.findEvenDeleted(sample.bucket()).orElse(null);
        if (bucket == null) {
            return;
        }
        long acknowledged = known.stream()
                .filter(one -> one.bucket() == bucket.id().value() && one.losses() != null)
                .mapToLong(Incident::acknowledgedMicros)
                .max()
                .orElse(0);
        WindowSample last = examined.get(bucket.id());
        long from = last == null
                ? sample.lossMinute() - UsualLosses.HOUR
                : Math.max(last.lossMinute(), sample.lossMinute() - CATCH_UP);
        long present = Math.max(sample.lossMinute(), TimeUnit.MILLISECONDS.toMinutes(clock.millis()));
        List<BucketActivity> activity = windows.activity(bucket, from - UsualLosses.HOUR, present + 1, 1);
        NavigableMap<Long, List<BucketActivity>> minutes = activity.stream()
                .filter(minute -> minute.losses() > 0 && minute.lastLossMicros() > acknowledged)
                .collect(Collectors.groupingBy(BucketActivity::minute, TreeMap::new, Collectors.toList()));
        NavigableMap<Long, List<BucketActivity>> recent =
                minutes.subMap(from, true, Math.max(from, sample.lossMinute()), true);
        if (recent.isEmpty()) {
            return;
        }
        BucketDocumentReply stored =
                KnownTarget.isTarget(bucket) ? buckets.stored(bucket, DocumentKind.BACKUP_TARGET) : null;
        KnownTarget target = stored == null ? null : KnownTarget.decode(stored.content());
        if (target != null
                && target.program().equals(KnownTarget.RESTIC)
                && hasLostConfig(bucket, momentsBefore(recent, acknowledged))) {
            raise(bucket, recent.lastKey() + 1, true);
            return;
        }
        for (long minute : recent.descendingKeySet()) {
            List<BucketActivity> hour = activity.stream()
                    .filter(one -> one.minute() > minute - UsualLosses.HOUR && one.minute() <= minute)
                    .filter(one -> one.losses() == 0 || one.lastLossMicros() > acknowledged)
                    .toList();
            BucketActivity sum = BucketActivity.sum(hour);
            boolean ofRestic = target != null && target.checksNames();
            if (hour.stream().anyMatch(one -> isAlwaysUnusual(one, target != null))
                    || (!UsualLosses.areTrifling(sum)
                            && usual(bucket, minute, sample)
                                    .areExceededBy(
                                            sum,
                                            asAfter(minute, sample, activity),
                                            countsOf(sample).earlier(),
                                            ofRestic))) {
                raise(bucket, minute + 1, false);
                return;
            }
        }
    }

    /**
     * Takes the later changes out of a sample, because later uploads would count as older objects. That takes out too many objects, because a lock
     * file counts as a write but not as a loss. So the objects that were written up to the minute remain, as far as the sample has them.
     */
    private static WindowSample asAfter(long minute, WindowSample sample, List<BucketActivity> activity) {
        Map<Boolean, List<BucketActivity>> isLater =
                activity.stream().collect(Collectors.partitioningBy(one -> one.minute() > minute));
        BucketActivity later = BucketActivity.sum(isLater.getOrDefault(true, List.of()));
        BucketActivity earlier = BucketActivity.sum(isLater.getOrDefault(false, List.of()));
        long written = Math.clamp(earlier.writes() - earlier.losses(), 0, sample.objects());
        return new WindowSample(
                sample.bucket(),
                Math.max(written, sample.objects() + later.losses() - later.writes()),
                Math.max(0, sample.bytes() + later.lostBytes() - later.writtenBytes()),
                sample.lossMinute(),
                sample.lossMark());
    }

    /** The newest backups may be a small part of a target. */
    private static boolean isAlwaysUnusual(BucketActivity one, boolean inTarget) {
        return one.losses() > 0
                && (one.actor().equals(BucketActivity.FORCED_DELETION)
                        || (inTarget && one.actor().equals(BucketActivity.ROLLBACK)));
    }

    /** The moments before the first and the last loss of each minute and actor, as far as they are the earliest or the latest. */
    private static List<Long> momentsBefore(NavigableMap<Long, List<BucketActivity>> minutes, long acknowledged) {
        List<Long> all = minutes.values().stream()
                .flatMap(List::stream)
                .flatMap(one -> Stream.of(one.firstLossMicros(), one.lastLossMicros()))
                .map(micros -> Math.max(acknowledged, micros - 1))
                .distinct()
                .sorted()
                .toList();
        return Stream.concat(all.stream().limit(1), all.stream().skip(Math.max(1, all.size() - MAX_MOMENTS)))
                .toList();
    }

    /** Whether the file without which no backup of restic can be read is gone or replaced since one of some moments. A rollback has its own alarm. */
    private boolean hasLostConfig(Bucket bucket, List<Long> moments) throws RefusedException, RequestException {
        if (!bucket.isLive() || bucket.state() != Bucket.State.ACTIVE) {
            return false;
        }
        ObjectLookup lookup = new ObjectLookup(metadata);
        ObjectVersion now = lookup.find(bucket, KnownTarget.RESTIC_CONFIG, VersionSelector.LATEST);
        if (now != null
                && now.provenance().restoration() != null
                && !now.provenance().isReplica()) {
            return false;
        }
        long earliest = windows.history(bucket).earliestMicros();
        for (long micros : moments) {
            ObjectVersion then = lookup.find(
                    bucket.at(Math.max(micros, earliest)), KnownTarget.RESTIC_CONFIG, VersionSelector.LATEST);
            if (then != null && (now == null || !now.version().equals(then.version()))) {
                return true;
            }
        }
        return false;
    }

    private UsualLosses usual(Bucket bucket, long minute, WindowSample sample)
            throws RefusedException, RequestException {
        Learned known = learned.get(bucket.id());
        if (known == null || known.hour() != minute / UsualLosses.HOUR) {
            long end = TimeUnit.MILLISECONDS.toMinutes(clock.millis()) + 1;
            known = new Learned(
                    minute / UsualLosses.HOUR,
                    UsualLosses.of(
                            windows.activity(
                                    bucket,
                                    minute - BucketActivity.LEAST_KEPT.toMinutes(),
                                    minute
                                            + Math.ceilDiv(Math.max(1, end - minute), UsualLosses.HOUR)
                                                    * UsualLosses.HOUR,
                                    UsualLosses.HOUR),
                            minute,
                            bucket,
                            sample));
            learned.put(bucket.id(), known);
        }
        return known.usual();
    }

    private List<BucketActivity> losses(Bucket bucket, long from, long to, long step)
            throws RefusedException, RequestException {
        return windows.activity(bucket, from, to, step).stream()
                .filter(one -> one.losses() > 0)
                .toList();
    }

    private void raise(Bucket bucket, long endMinute, boolean ofConfig) throws RefusedException, RequestException {
        List<BucketActivity> byActor =
                LossOnset.trace(losses(bucket, endMinute - LossOnset.SPAN, endMinute, LossOnset.STEP), endMinute);
        if (byActor.isEmpty()) {
            return;
        }
        List<String> actors = new ArrayList<>();
        for (BucketActivity main : byActor.stream()
                .sorted(Comparator.comparingLong(BucketActivity::losses).reversed())
                .limit(NAMED_ACTORS)
                .sorted(Comparator.comparingLong(BucketActivity::firstLossMicros))
                .toList()) {
            actors.add(Redaction.forLog(describe(main.actor()), MAX_ACTOR_CHARS));
        }
        BucketActivity sum = BucketActivity.sum(byActor);
        incidents.add(
                bucket.id(),
                new Incident.Losses(
                        sum.firstLossMicros() - 1,
                        sum.lastLossMicros(),
                        sum.losses(),
                        sum.lostBytes(),
                        actors,
                        buckets.customerOf(bucket),
                        ofConfig ? KnownTarget.RESTIC_CONFIG : null,
                        null));
    }

    private String describe(String actor) throws RefusedException, RequestException {
        return switch (actor) {
            case "" -> "replication or other senders";
            case "anonymous" -> "anonymous requests";
            case BucketActivity.LIFECYCLE -> Incident.Losses.LIFECYCLE;
            case BucketActivity.ROLLBACK -> Incident.Losses.ROLLBACK;
            case BucketActivity.FORCED_DELETION -> "the forced deletion of the bucket";
            default ->
                actor.startsWith("arn:")
                        ? Incident.Losses.LOGIN + actor
                        : Incident.Losses.KEY + actor + " (" + holder(actor) + ")";
        };
    }

    private String holder(String accessKey) throws RefusedException, RequestException {
        try {
            ResolvedReply resolved = metadata.query(new IdentityQuery.ResolveKey(accessKey));
            return resolved.entities().stream()
                            .filter(User.class::isInstance)
                            .map(user -> "user " + user.name() + " of ")
                            .findFirst()
                            .orElse("")
                    + "account " + resolved.account().name();
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_ACCESS_KEY) {
                throw e;
            }
            return "deleted";
        }
    }
}
