package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.repair.ChunkSource;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.OwnChunks;
import io.coffer.dataserver.disk.CheckCursor;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Anti-entropy between current members, which should all have the same extents. Once per period it reads one disk's index in order, and asks the
 * next member of each chunk's volume for the same extent. The members form a ring, so every gap follows a member that has the extent. A pass thus
 * costs one look-up for each chunk, whatever the number and width of the volumes. It never deletes. Used by one thread at a time.
 *
 * <p>A gap is reported only if this disk still has the chunk a while later, because a deletion reaches the members one after another.
 */
final class DiskCrossCheck {
    private static final Logger LOG = LoggerFactory.getLogger(DiskCrossCheck.class);

    /** A large page gives each other disk a run of look-ups that are close together in its index. */
    private static final int PAGE = ChunkStore.MAX_PAGE;

    /** Younger extents are skipped, because they may never be acknowledged and are then collected as orphans. */
    private static final Duration SETTLED = Duration.ofHours(25);

    private static final Duration CONFIRM_AFTER = Duration.ofMinutes(1);

    /** The longest time between two steps, and the delay after a failure. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** A late pass runs at most so much faster than its period requires. */
    private static final int MAX_SPEED_UP = 4;

    /** A pass waits for a node for the period divided by this, and then continues without it. */
    private static final int PATIENCE_DIVISOR = 20;

    /** A step reports no more gaps, so that they fit the repair queues. */
    private static final int REPORTS_PER_STEP = RepairQueue.CAPACITY / 20;

    private final RepairContext context;
    private final RepairTally tally;
    private final Duration period;
    private final WallClock clock;
    private final DiskId disk;
    private final Deque<Suspect> suspects = new ArrayDeque<>();

    /** The time that this pass has waited for each node. */
    private final Map<NodeId, Duration> waited = new HashMap<>();

    private CheckCursor cursor;
    private long nextPageNanos;

    /** The position at which this pass first left a node out. The pass returns there instead of ending, and so becomes late. */
    private @Nullable CheckCursor incompleteFrom;

    /** The time of the last such return. Each repetition includes the chunks that have settled meanwhile. */
    private long repeatedMillis;

    /** @param page the cursor before the chunk's page, to which a restart returns */
    private record Suspect(ChunkAddress own, long seenNanos, CheckCursor page) {}

    DiskCrossCheck(
            RepairContext context, RepairTally tally, Duration period, WallClock clock, OwnChunks.CheckedDisk disk) {
        this.context = context;
        this.tally = tally;
        this.period = period;
        this.clock = clock;
        this.disk = disk.id();
        this.cursor = disk.cursor().get();
        this.nextPageNanos = context.ticker().nanos();
    }

    /** Does the work that is due, and returns the time from its start to the next step. */
    Duration step(OwnChunks.CheckedDisk state) {
        long start = context.ticker().nanos();
        ClusterMap map = context.maps().get();
        cursor = cursor.scheduled(period, clock.millis());
        try {
            if (!map.disks().containsKey(disk)) {
                return IDLE;
            }
            if (!confirm(map)) {
                return Duration.ZERO;
            }
            if (cursor.startMillis() > clock.millis() || suspects.size() >= PAGE) {
                return IDLE;
            }
            if (start - nextPageNanos >= 0) {
                comparePage(map);
                nextPageNanos = start + pause(state.chunks()).toNanos();
            }
            return Duration.ofNanos(Math.min(nextPageNanos - start, IDLE.toNanos()));
        } catch (ChunkException e) {
            LOG.info("the cross-check of disk {} waits: {}", disk, e.getMessage());
            return IDLE;
        } finally {
            state.cursor().set(completed());
        }
    }

    /** The position before which nothing is left to do. */
    private CheckCursor completed() {
        if (incompleteFrom != null) {
            return incompleteFrom;
        }
        return suspects.isEmpty() ? cursor : suspects.getFirst().page();
    }

    /** Spreads the remaining pages over the remaining time. Deletions make the remainder look too small, so the pace has a lower bound too. */
    private Duration pause(long chunks) {
        if (cursor.after().isEmpty() || chunks < PAGE) {
            return Duration.ZERO;
        }
        long even = period.toMillis() / (chunks / PAGE + 2);
        long pagesLeft = Math.max(0, chunks - cursor.done()) / PAGE + 2;
        return Duration.ofMillis(
                Math.clamp(cursor.leftMillis(period, clock.millis()) / pagesLeft, even / MAX_SPEED_UP, even));
    }

    private void comparePage(ClusterMap map) throws ChunkException {
        ExtentId after = cursor.after().isEmpty() ? null : ExtentId.parse(cursor.after());
        // The limit is fixed for the pass, so that new chunks cannot keep it from ending.
        List<ChunkDescriptor> page = context.own()
                .list(disk, after, Math.max(cursor.startMillis(), repeatedMillis) - SETTLED.toMillis(), PAGE);
        if (page.isEmpty()) {
            if (incompleteFrom == null) {
                endPass(map);
            } else if (suspects.isEmpty()) {
                cursor = incompleteFrom;
                incompleteFrom = null;
                repeatedMillis = clock.millis();
                waited.clear();
            }
            return;
        }
        // For each other disk: its chunks, with their counterparts on this one.
        Map<Member.Location, Map<ChunkAddress, ChunkAddress>> questions = new LinkedHashMap<>();
        for (ChunkDescriptor chunk : page) {
            ChunkAddress own = chunk.address();
            Volume volume = map.volumes().get(own.volume());
            if (volume != null) {
                successors(map, volume, own.index())
                        .findFirst()
                        .ifPresent(next -> questions
                                .computeIfAbsent(next.location(), _ -> new LinkedHashMap<>())
                                .put(next.chunk(volume, own.extent()), own));
            }
        }
        List<ChunkAddress> unmatched = new ArrayList<>();
        for (var question : questions.entrySet()) {
            List<ChunkAddress> chunks = List.copyOf(question.getValue().keySet());
            for (int from = 0; from < chunks.size(); from += ChunkStore.MAX_LOOKUPS) {
                List<ChunkAddress> batch = chunks.subList(from, Math.min(chunks.size(), from + ChunkStore.MAX_LOOKUPS));
                ask(question.getKey(), store -> store.absent(batch))
                        .forEach(absent -> unmatched.add(question.getValue().get(absent)));
            }
        }
        unmatched.forEach(own -> suspects.add(new Suspect(own, context.ticker().nanos(), cursor)));
        cursor = cursor.advanced(page.size(), page.getLast().address().extent().toString(), clock.millis());
    }

    private void endPass(ClusterMap map) {
        repeatedMillis = 0;
        tally.crossChecked.add(map.volumes().values().stream()
                .flatMap(volume -> volume.members().stream())
                .filter(this::isOwnAndCurrent)
                .count());
        waited.clear();
        long now = clock.millis();
        cursor = CheckCursor.startingAt(Math.max(now, cursor.startMillis() + period.toMillis()), now);
    }

    private boolean isOwnAndCurrent(Member member) {
        return member.isCurrent() && member.disk().equals(disk);
    }

    /** The other current members in the order of the ring; none unless this disk is the slot's current member. */
    private Stream<ChunkSource> successors(ClusterMap map, Volume volume, int slot) {
        List<Member> members = volume.members();
        if (slot >= members.size() || !isOwnAndCurrent(members.get(slot))) {
            return Stream.empty();
        }
        return IntStream.range(slot + 1, slot + members.size())
                .map(next -> next % members.size())
                .mapToObj(next -> new ChunkSource(next, members.get(next).location()))
                .filter(other -> other.isCurrent(volume)
                        && !map.isGone(other.location())
                        && !isSkipped(other.location().node()));
    }

    private boolean isSkipped(NodeId other) {
        Duration time = waited.get(other);
        return time != null && time.multipliedBy(PATIENCE_DIVISOR).compareTo(period) > 0;
    }

    /** Reports the suspects that are due, and returns whether that was all of them. */
    private boolean confirm(ClusterMap map) throws ChunkException {
        long seenBefore = context.ticker().nanos() - CONFIRM_AFTER.toNanos();
        Set<NodeId> withRoom = new HashSet<>();
        for (int count = 0; count < REPORTS_PER_STEP; count++) {
            if (suspects.isEmpty() || suspects.getFirst().seenNanos() - seenBefore > 0) {
                return true;
            }
            report(map, suspects.getFirst().own(), withRoom);
            suspects.removeFirst();
        }
        return false;
    }

    /** Tells the successors of their gap, up to the first that has the extent. */
    private void report(ClusterMap map, ChunkAddress own, Set<NodeId> withRoom) throws ChunkException {
        Volume volume = map.volumes().get(own.volume());
        if (volume == null
                || !context.copier()
                        .isHere(new ChunkAddress(disk, volume.id(), volume.epoch(), own.extent(), own.index()))) {
            return;
        }
        for (ChunkSource other : successors(map, volume, own.index()).toList()) {
            ChunkAddress chunk = other.chunk(volume, own.extent());
            if (ask(other.location(), store -> store.absent(List.of(chunk))).isEmpty()) {
                return;
            }
            ask(other.location(), store -> {
                if (withRoom.add(other.location().node())) {
                    requireRoom(store);
                }
                store.reportMissing(chunk);
                return chunk;
            });
            tally.missing.increment();
            LOG.warn(
                    "extent {} of volume {} is missing on disk {}, and is on disk {}",
                    chunk.extent(),
                    volume.id().value(),
                    chunk.disk(),
                    disk);
        }
    }

    /** A full repair queue drops reports without a word. */
    private static void requireRoom(ChunkStore store) throws ChunkException {
        if (store.disks().stream().anyMatch(status -> status.repair().waitingChunks() > RepairQueue.CAPACITY / 2)) {
            throw new ChunkException(ChunkError.OVERLOADED, "many chunks of another node wait for repair");
        }
    }

    private interface Question<T> {
        T ask(ChunkStore store) throws ChunkException;
    }

    private <T> T ask(Member.Location other, Question<T> question) throws ChunkException {
        try {
            return question.ask(context.stores()
                    .of(other.node())
                    .orElseThrow(() -> new ChunkException(ChunkError.UNAVAILABLE, "unknown node " + other.node())));
        } catch (ChunkException e) {
            waited.merge(other.node(), IDLE, Duration::plus);
            if (isSkipped(other.node())) {
                incompleteFrom = completed();
                LOG.warn(
                        "the cross-check of disk {} continues without node {} for now: {}",
                        disk,
                        other.node(),
                        e.getMessage());
            }
            throw e;
        }
    }
}
