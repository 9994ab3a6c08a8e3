package io.coffer.metaserver.background.reclaim;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.reclaim.PlaintextTraces;
import io.coffer.common.metadata.reclaim.ReclaimBacklog;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.TraceReply;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.state.StateLimits;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the moment from which no plaintext can reach a new drive, and stores it in the {@link PlaintextTraces}. Repairs and drains copy every chunk
 * of a volume, also those that only wait for their deletion, so the end of the encryption of old objects is too early. This job deletes nothing: it
 * examines one {@link PlaintextTraces.Stage} after the other, and waits for the other jobs to clear it. Used by one thread.
 */
public final class PlaintextWatch implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(PlaintextWatch.class);

    /** The chunks that one step lists on all disks together. */
    private static final int LISTED_PER_STEP = 64_000;

    /** A stand-in with plaintext may still be coded during its grace period after the walk. */
    private static final Duration COPIED_WITHIN = StateLimits.RETIRE_GRACE.multipliedBy(2);

    private static final int SHORTEST_PAGE = 16;
    private static final ByteBuffer START = ByteBuffer.allocate(0);

    private final Calls calls;
    private final Chunks chunks;
    private final UnknownExtents unknown;
    private final NamedValue<PlaintextTraces, MetadataUnavailableException> stored;

    private boolean hasAlwaysEncrypted;

    /** The value that the positions below belong to. A new leader begins the stage again. */
    private PlaintextTraces begun = PlaintextTraces.NONE;

    private final Set<GroupId> cleared = new HashSet<>();
    private final Map<GroupId, ByteBuffer> positions = new HashMap<>();

    /** For each group, the latest due time of an extent with plaintext. */
    private final Map<GroupId, Long> marks = new HashMap<>();

    /** The extent up to which no disk has an orphan. */
    private @Nullable ExtentId listed;

    /** Whether the last step has advanced within its stage. */
    private boolean isAdvancing;

    private enum Result {
        CLEARED,
        ADVANCED,
        WAITING
    }

    public PlaintextWatch(Calls calls, Chunks chunks, Groups groups) {
        this.calls = calls;
        this.chunks = chunks;
        this.unknown = new UnknownExtents(calls, groups);
        this.stored = PlaintextTraces.in(calls.systemGroup());
    }

    /** Whether the job must also run while the metadata do not change. */
    public boolean isWaiting() {
        return begun.stage() != PlaintextTraces.Stage.OBJECTS && begun.stage() != PlaintextTraces.Stage.GONE;
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (hasAlwaysEncrypted
                || calls.ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId()).version() < KnownVersions.RELEASE_0_6) {
            return Progress.DONE;
        }
        ClusterMap map = calls.map();
        // The progress takes a read for each bucket. Only the end of a stage depends on it, so further pages omit it.
        if (isAdvancing && examine(map, begun) == Result.ADVANCED) {
            return Progress.MORE;
        }
        EncryptionProgress progress = EncryptionProgress.NOT_NEEDED;
        for (GroupId group : map.bucketGroups()) {
            progress = progress.plus(calls.ask(group, new PlaintextQuery.GetEncryptionProgress()));
        }
        hasAlwaysEncrypted = progress.state() == EncryptionProgress.State.NOT_NEEDED;
        if (hasAlwaysEncrypted) {
            return Progress.DONE;
        }
        NamedValue.Stored<PlaintextTraces> before = stored.read();
        PlaintextTraces traces = before.value();
        if (!traces.restsOn(progress)) {
            return store(before, restarted(traces, progress));
        }
        follow(traces);
        return switch (examine(map, traces)) {
            case CLEARED -> store(before, advanced(traces));
            case ADVANCED -> Progress.MORE;
            case WAITING -> Progress.DONE;
        };
    }

    private Result examine(ClusterMap map, PlaintextTraces traces)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        isAdvancing = false;
        Result result = switch (traces.stage()) {
            case REFERENCES -> references(map, traces);
            case DELETIONS -> deletions(map);
            case ORPHANS -> orphans(map, traces);
            case METADATA -> arePurged(map, traces) ? Result.CLEARED : Result.WAITING;
            case OBJECTS, GONE -> Result.WAITING;
        };
        isAdvancing = result == Result.ADVANCED;
        return result;
    }

    private PlaintextTraces restarted(PlaintextTraces traces, EncryptionProgress progress)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        long begunMillis = traces.begunMillis() == 0 && haveAllBegun() ? calls.now() : traces.begunMillis();
        return PlaintextTraces.isWalked(progress)
                ? new PlaintextTraces(
                        PlaintextTraces.Stage.REFERENCES, begunMillis, progress.finishedMillis(), 0, Set.of())
                : new PlaintextTraces(PlaintextTraces.Stage.OBJECTS, begunMillis, 0, 0, Set.of());
    }

    /** A group that has yet to reach the cluster's version reports no figures. */
    private boolean haveAllBegun() throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (GroupId group : calls.map().bucketGroups()) {
            if (calls.ask(group, new PlaintextQuery.GetEncryptionProgress())
                    .equals(EncryptionProgress.of(EncryptionProgress.State.RUNNING))) {
                return false;
            }
        }
        return true;
    }

    private PlaintextTraces advanced(PlaintextTraces traces) {
        PlaintextTraces.Stage next = switch (traces.stage()) {
            case OBJECTS -> PlaintextTraces.Stage.REFERENCES;
            case REFERENCES -> PlaintextTraces.Stage.DELETIONS;
            case DELETIONS -> PlaintextTraces.Stage.ORPHANS;
            case ORPHANS -> PlaintextTraces.Stage.METADATA;
            case METADATA, GONE -> PlaintextTraces.Stage.GONE;
        };
        return next == PlaintextTraces.Stage.GONE
                ? new PlaintextTraces(next, traces.begunMillis(), traces.walkedMillis(), calls.now(), Set.of())
                : new PlaintextTraces(next, traces.begunMillis(), traces.walkedMillis(), 0, traces.purged());
    }

    private Progress store(NamedValue.Stored<PlaintextTraces> before, PlaintextTraces next)
            throws MetadataUnavailableException, RefusedException {
        if (next.equals(before.value())) {
            follow(next);
            return Progress.DONE;
        }
        if (stored.replace(before.revision(), next) && next.stage() == PlaintextTraces.Stage.GONE) {
            LOG.info("the plaintext of earlier releases cannot reach a drive that is added from now on");
        }
        return Progress.MORE;
    }

    private void follow(PlaintextTraces traces) {
        if (traces.stage() != begun.stage() || traces.walkedMillis() != begun.walkedMillis()) {
            begun = traces;
            cleared.clear();
            positions.clear();
            marks.clear();
            listed = null;
        }
    }

    /** A stage ends only in a step whose map names no further group, because a fork takes rows away from its parent. */
    private List<GroupId> uncleared(ClusterMap map) {
        return map.bucketGroups().stream()
                .filter(group -> !cleared.contains(group))
                .toList();
    }

    private Result references(ClusterMap map, PlaintextTraces traces)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> groups = uncleared(map);
        Result result = groups.isEmpty() ? Result.CLEARED : Result.WAITING;
        for (GroupId group : groups) {
            TraceReply page = calls.ask(
                    group,
                    new ReclaimQuery.FindTrace(positions.getOrDefault(group, START), traces.packsBeforeMillis()));
            positions.put(group, page.next());
            if (!page.next().hasRemaining()) {
                cleared.add(group);
            }
            result = page.found() ? result : Result.ADVANCED;
        }
        return result;
    }

    /** A stand-in that was coded is queued for the end of its grace period. */
    private Result deletions(ClusterMap map)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<GroupId> groups = uncleared(map);
        Result result = groups.isEmpty() ? Result.CLEARED : Result.WAITING;
        for (GroupId group : groups) {
            if (!marks.containsKey(group)) {
                marks.put(
                        group,
                        calls.ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis()
                                + StateLimits.RETIRE_GRACE.toMillis());
            }
            ReclaimBacklog backlog = calls.ask(group, new ReclaimQuery.GetReclaimBacklog());
            if (backlog.firstExtentMillis() > marks.getOrDefault(group, Long.MAX_VALUE)
                    && backlog.postponedExtents() == 0) {
                cleared.add(group);
                result = Result.ADVANCED;
            }
        }
        return result;
    }

    /** Compares the same range of extents on all disks, so that no orphan moves past the search. Only a disk without volumes may be absent. */
    private Result orphans(ClusterMap map, PlaintextTraces traces)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<Disk> disks = map.disks().values().stream()
                .filter(disk -> !map.volumesOn(disk.id()).isEmpty() || answers(map, disk))
                .toList();
        if (!disks.stream().allMatch(disk -> answers(map, disk))) {
            return Result.WAITING;
        }
        int limit =
                Math.clamp(LISTED_PER_STEP / Math.max(1, disks.size()), SHORTEST_PAGE, ReclaimLimits.COMPARED_PER_STEP);
        Map<DiskId, List<ExtentId>> pages = new ConcurrentHashMap<>();
        chunks.onEach(disks, disk -> list(disk, traces, limit).ifPresent(page -> pages.put(disk.id(), page)));
        if (pages.size() < disks.size()) {
            return Result.WAITING;
        }
        Optional<ExtentId> last = pages.values().stream()
                .filter(page -> !page.isEmpty())
                .map(List::getLast)
                .min(Comparator.naturalOrder());
        if (last.isEmpty()) {
            return Result.CLEARED;
        }
        Set<ExtentId> suspects = pages.values().stream()
                .flatMap(List::stream)
                .filter(extent -> extent.compareTo(last.get()) <= 0)
                .collect(Collectors.toCollection(HashSet::new));
        unknown.retainUnknown(map, suspects);
        if (!suspects.isEmpty()) {
            return Result.WAITING;
        }
        listed = last.get();
        return Result.ADVANCED;
    }

    private static boolean answers(ClusterMap map, Disk disk) {
        return map.answers(new Member.Location(disk.node(), disk.id()));
    }

    /** Empty if the disk does not answer. */
    private Optional<List<ExtentId>> list(Disk disk, PlaintextTraces traces, int limit) {
        try {
            Optional<ChunkStore> store = chunks.of(disk);
            return store.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            store
                                    .get()
                                    .list(disk.id(), listed, traces.walkedMillis() + COPIED_WITHIN.toMillis(), limit)
                                    .stream()
                                    .map(chunk -> chunk.address().extent())
                                    .toList());
        } catch (ChunkException e) {
            LOG.debug("disk {} cannot be searched for orphans now: {}", disk.id(), e.getMessage());
            return Optional.empty();
        }
    }

    /** The map of a single-node deployment lists no groups, and its only node has them all. */
    private static boolean arePurged(ClusterMap map, PlaintextTraces traces) {
        return map.nodes().keySet().stream()
                .filter(node ->
                        map.groups().isEmpty() || map.groups().values().stream().anyMatch(group -> group.uses(node)))
                .allMatch(traces.purged()::contains);
    }
}
