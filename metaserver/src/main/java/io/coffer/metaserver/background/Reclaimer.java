package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.time.WallClock;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Gives back the space of extents that nothing references any more: first the chunks on every member, then the row that says so.
 * A crash in between only means that chunks are deleted twice. Extents that the newest backup may name wait for the {@link BackupHold}.
 *
 * <p>An extent with a member that doesn't answer or has failed is tried again later, and as soon as a disk returns, so that the member doesn't
 * keep the others' space. Used by one thread.
 */
final class Reclaimer implements Step {
    private final Calls calls;
    private final Chunks chunks;
    private final Groups groups;
    private final WallClock clock;
    private final BackupHold hold;
    private final Supplier<List<String>> policies;
    private final ReturningDisks returning = ReturningDisks.afterAnyAbsence();

    /** Extents with an absent member, and when to try again; in the order of trying. */
    private final Map<ExtentId, Long> postponed = new LinkedHashMap<>();

    /** @param policies the names of the configured protection policies */
    Reclaimer(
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
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = clock.millis();
        // The second condition is for a clock that was set back.
        postponed.values().removeIf(until -> until <= now || until > now + Limits.POSTPONED_FOR.toMillis());
        if (!postponed.isEmpty()) {
            readMap();
        }
        Progress progress = Progress.DONE;
        for (GroupId group : groups.local()) {
            if (!groups.leads(group)) {
                hold.clear(group);
            } else if (reclaim(group) == Progress.MORE) {
                progress = Progress.MORE;
            }
        }
        return progress;
    }

    private Progress reclaim(GroupId group)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = Math.max(
                clock.millis(),
                calls.ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis());
        OptionalLong mark = hold.mark(group, now);
        List<ExtentSlice> due = due(group, mark.isPresent() ? Math.min(now, mark.getAsLong() - 1) : now);
        if (!due.isEmpty()) {
            // A backup that has begun since the first look may name these extents. One that begins later can't.
            if (!hold.mark(group, now).equals(mark)) {
                return Progress.MORE;
            }
            delete(group, due);
        } else if (mark.isPresent()) {
            List<ExtentSlice> kept = due(group, now);
            due = kept.isEmpty() ? kept : hold.toGiveUp(kept, readMap(), policies.get(), clock.millis());
            if (due.isEmpty()) {
                hold.count(group, mark.getAsLong());
                return Progress.DONE;
            }
            delete(group, due);
            hold.gaveUp(group, mark.getAsLong(), due);
        }
        if (mark.isEmpty()) {
            hold.clear(group);
        }
        return due.size() == Limits.RECLAIMED_PER_STEP ? Progress.MORE : Progress.DONE;
    }

    /** One step's worth of the extents that are due at a time of the group's queue and not postponed. */
    private List<ExtentSlice> due(GroupId group, long millis)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        return calls
                .ask(group, new ReclaimQuery.DueExtents(millis, Limits.RECLAIMED_PER_STEP + postponed.size()))
                .extents()
                .stream()
                .filter(slice -> !postponed.containsKey(slice.extent()))
                .limit(Limits.RECLAIMED_PER_STEP)
                .toList();
    }

    private void delete(GroupId group, List<ExtentSlice> due)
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
        Set<ExtentId> gone = chunks.deleteExtents(volumes);
        Predicate<Volume> isUnneeded = UnusedVolumes.unneeded(map, policies.get());
        List<ExtentId> forgotten = new ArrayList<>();
        for (ExtentSlice slice : due) {
            Volume volume = volumes.get(slice.extent());
            // Rows that waited for a lost member would keep an unneeded volume from being deleted.
            if (volume == null
                    || gone.contains(slice.extent())
                    || (hasLostMember(map, volume) && isUnneeded.test(volume))
                    || !postpone(slice.extent(), map, volume)) {
                forgotten.add(slice.extent());
            }
        }
        if (!forgotten.isEmpty()) {
            calls.tell(group, new ReclaimCommand.ForgetExtents(forgotten));
        }
    }

    private static boolean hasLostMember(ClusterMap map, Volume volume) {
        return volume.members().stream().anyMatch(member -> map.isGone(member.location()));
    }

    /** Reads the cluster map, and ends all postponements if a disk has returned. */
    private ClusterMap readMap() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        if (!returning.look(map).isEmpty()) {
            postponed.clear();
        }
        return map;
    }

    /** Returns false if too many wait already: what is left of the extent is an orphan from then on. */
    private boolean postpone(ExtentId extent, ClusterMap map, Volume volume) {
        if (postponed.size() >= Limits.POSTPONED_EXTENTS) {
            return false;
        }
        boolean seemsComplete = volume.members().stream().allMatch(member -> map.answers(member.location()));
        postponed.put(
                extent,
                clock.millis() + (seemsComplete ? Limits.BRIEFLY_POSTPONED_FOR : Limits.POSTPONED_FOR).toMillis());
        return true;
    }
}
