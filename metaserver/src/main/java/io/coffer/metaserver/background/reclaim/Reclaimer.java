package io.coffer.metaserver.background.reclaim;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.background.volume.UnusedVolumes;
import io.coffer.metaserver.state.StateLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives back the space of extents that nothing references any more: first the chunks on every member, then the row that says so.
 * A crash in between only means that chunks are deleted twice. Extents that the newest backup may name wait for the {@link BackupHold}.
 *
 * <p>An extent with a member that doesn't answer or has failed joins the {@link PostponedDeletions}, so that the member doesn't
 * keep the others' space. Used by one thread.
 */
public final class Reclaimer implements Step, Measured {
    private final Calls calls;
    private final Chunks chunks;
    private final Groups groups;
    private final WallClock clock;
    private final BackupHold hold;
    private final Supplier<List<String>> policies;
    private final MetricSet metrics = new MetricSet();
    private final Map<GroupId, PostponedDeletions> postponed = new ConcurrentHashMap<>();
    private int extentsPerStep = ReclaimLimits.RECLAIMED_PER_STEP;

    /** @param policies the names of the configured protection policies */
    public Reclaimer(
            Calls calls,
            Chunks chunks,
            Groups groups,
            WallClock clock,
            BackupHold hold,
            Supplier<List<String>> policies) {
        this.calls = calls;
        this.chunks = chunks;
        this.groups = groups;
        this.clock = clock;
        this.hold = hold;
        this.policies = policies;
        metrics.gauge(
                "coffer.reclaim.postponed.extents",
                "Deleted extents that wait for an absent disk, in the groups that this server leads",
                () -> postponed.values().stream()
                        .mapToLong(PostponedDeletions::count)
                        .sum());
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> led = groups.ledBucketGroups();
        postponed.keySet().retainAll(led);
        groups.local().stream().filter(group -> !led.contains(group)).forEach(hold::clear);
        if (led.isEmpty()) {
            return Progress.DONE;
        }
        boolean more = false;
        for (GroupId group : led) {
            more |= postponedOf(group).retry(page -> delete(group, page, false), this::abandoned) == Progress.MORE;
            more |= reclaim(group) == Progress.MORE;
        }
        return more ? Progress.MORE : Progress.DONE;
    }

    /** The lateness of the oldest extent that does not wait for a disk. Thread-safe. */
    public Duration lateness() throws MetadataUnavailableException, RefusedException, InterruptedException {
        long waited = 0;
        for (GroupId group : groups.ledBucketGroups()) {
            long due = calls.ask(group, new ReclaimQuery.GetReclaimBacklog()).firstExtentMillis();
            if (due < clock.millis() && due < hold.mark(group, clock.millis()).orElse(Long.MAX_VALUE)) {
                waited = Math.max(waited, clock.millis() - hold.latestEnd(group, due));
            }
        }
        return Duration.ofMillis(waited).minus(ReclaimLimits.RECLAIM_DEADLINE);
    }

    private PostponedDeletions postponedOf(GroupId group) {
        return postponed.computeIfAbsent(group, _ -> new PostponedDeletions(calls, group));
    }

    private Progress reclaim(GroupId group)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = Math.max(
                clock.millis(),
                calls.ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis());
        int limit = extentsPerStep;
        OptionalLong mark = hold.mark(group, now);
        long until = mark.isPresent() ? Math.min(now, mark.getAsLong() - 1) : now;
        List<ExtentSlice> due =
                calls.ask(group, new ReclaimQuery.DueExtents(until, limit)).extents();
        SharedExtents.KeptFrom keptElsewhere = other -> hold.mark(other, now).orElse(Long.MAX_VALUE);
        if (!due.isEmpty()) {
            // A backup that has begun since the first look may name these extents. One that begins later can't.
            if (!hold.mark(group, now).equals(mark)) {
                return Progress.MORE;
            }
            deleteUnshared(group, due, keptElsewhere);
        } else if (mark.isPresent()) {
            long expendable = hold.expendableUntil(group, mark.getAsLong(), now);
            BackupHold.Choice choice = calls.ask(group, new ReclaimQuery.DueExtents(expendable, 1))
                            .extents()
                            .isEmpty()
                    ? BackupHold.Choice.NOTHING
                    : hold.toGiveUp(group, mark.getAsLong(), limit, readMap(), policies.get(), clock.millis());
            if (choice.extents().isEmpty()) {
                hold.count(group, mark.getAsLong());
                return Progress.DONE;
            }
            // A pack that is replaced here may hold the deleted objects of another group.
            deleteUnshared(group, choice.extents(), choice.isReplaced() ? keptElsewhere : SharedExtents.NOTHING_KEPT);
            hold.gaveUp(group, mark.getAsLong(), choice);
            return Progress.MORE;
        }
        if (mark.isEmpty()) {
            hold.clear(group);
        }
        return due.size() == limit ? Progress.MORE : Progress.DONE;
    }

    /** The extents that another group needs are only forgotten. */
    private void deleteUnshared(GroupId group, List<ExtentSlice> due, SharedExtents.KeptFrom kept)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Set<ExtentId> shared = SharedExtents.neededElsewhere(
                calls, group, due.stream().map(ExtentSlice::extent).toList(), kept);
        submit(group, List.copyOf(shared), ReclaimCommand.ForgetExtents::new);
        delete(
                group,
                due.stream().filter(slice -> !shared.contains(slice.extent())).toList(),
                true);
    }

    /** Returns the number of extents that are gone. The others are postponed, if they come from the queue. */
    private int delete(GroupId group, List<ExtentSlice> due, boolean queued)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = readMap();
        Map<ExtentId, Volume> volumes = new LinkedHashMap<>();
        for (ExtentSlice slice : due) {
            // Restored metadata may have an extent queued in a volume that was deleted.
            Volume volume = map.volumes().get(slice.volume());
            if (volume != null) {
                volumes.put(slice.extent(), volume);
            }
        }
        Map<ExtentId, Set<DiskId>> remaining = chunks.deleteExtents(volumes, map);
        Predicate<Volume> isAbandoned = abandoned(map);
        List<ExtentId> forgotten = new ArrayList<>();
        List<ExtentId> waiting = new ArrayList<>();
        for (ExtentSlice slice : due) {
            Volume volume = volumes.get(slice.extent());
            Set<DiskId> disks = remaining.get(slice.extent());
            if (slice.volume().isTier()) {
                // Only gateways reach the remote. They take the extent from the postponed deletions.
                waiting.add(slice.extent());
            } else if (volume == null || disks == null || isAbandoned.test(volume)) {
                forgotten.add(slice.extent());
            } else {
                postponedOf(group).noteFailure(map, volume, disks);
                waiting.add(slice.extent());
            }
        }
        submit(group, forgotten, ReclaimCommand.ForgetExtents::new);
        if (queued) {
            submit(group, waiting, ReclaimCommand.PostponeExtents::new);
        }
        return forgotten.size();
    }

    /** Sends short commands, because requests wait while one is applied. */
    private void submit(GroupId group, List<ExtentId> extents, Function<List<ExtentId>, ReclaimCommand<?>> command)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (int from = 0; from < extents.size(); from += ReclaimLimits.RECLAIMED_PER_STEP) {
            calls.submit(
                    group,
                    command.apply(
                            extents.subList(from, Math.min(extents.size(), from + ReclaimLimits.RECLAIMED_PER_STEP))));
        }
    }

    /** Rows that waited for a lost member would keep an unneeded volume from being deleted. */
    private Predicate<Volume> abandoned(ClusterMap map) {
        return UnusedVolumes.unneeded(map, policies.get())
                .and(volume -> volume.members().stream().anyMatch(member -> map.isGone(member.location())));
    }

    private ClusterMap readMap() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        extentsPerStep = Math.clamp(
                (long) ReclaimLimits.RECLAIMED_PER_DISK * map.disks().size(),
                ReclaimLimits.RECLAIMED_PER_STEP,
                StateLimits.MAX_EXTENTS);
        return map;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
