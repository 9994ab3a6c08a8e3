package io.coffer.dataserver.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Schedules this node's members that are behind. Members of the volumes with the least redundancy come first, and disks without a running
 * comparison are preferred. Each member is taken by one worker at a time.
 *
 * <p>On a node with several disks, a disk gets a further worker only if at least as many workers stay free as it then occupies. Otherwise one
 * hung disk could block all workers.
 *
 * <p>Moves that restore no protection come last and leave one worker free, because they can take long. Thread-safe.
 */
final class BehindMembers {
    private final NodeId node;
    private final Ticker ticker;
    private final int atATime;

    /** The members that workers have taken. Guarded by this, as are the other maps. */
    private final Map<Slot, Candidate> taken = new HashMap<>();

    /** The earliest time at which a released member may be taken again. */
    private final Map<Slot, Long> retryNanos = new HashMap<>();

    /** Why each member stayed behind at the last attempt. */
    private final Map<Slot, String> obstacles = new HashMap<>();

    private final Map<Slot, UnreadableExtents> unreadable = new HashMap<>();

    /** Identifies a member by its volume and index. */
    record Slot(VolumeId volume, int index) {}

    /** @param lagSince the start of an asynchronous member's backlog; 0 for a member that needs repair */
    private record Candidate(Slot slot, DiskId disk, boolean move, int spare, boolean fromTheStart, long lagSince) {}

    /** @param atATime the number of workers */
    BehindMembers(NodeId node, Ticker ticker, int atATime) {
        this.atATime = atATime;
        this.node = node;
        this.ticker = ticker;
    }

    /** Counts this node's members that are behind in the map. */
    int count(ClusterMap map) {
        int waiting = 0;
        for (Volume volume : map.volumesBehindOn(node)) {
            for (Member member : volume.members()) {
                waiting += isOwnAndBehind(member) ? 1 : 0;
            }
        }
        return waiting;
    }

    synchronized Optional<Slot> take(ClusterMap map) {
        if (map.volumesBehindOn(node).isEmpty()) {
            return Optional.empty();
        }
        boolean severalDisks = map.disks().values().stream()
                        .filter(disk -> disk.node().equals(node))
                        .count()
                > 1;
        boolean mayMove = taken.values().stream().filter(Candidate::move).count() < atATime - 1;
        Optional<Candidate> next = due(map).filter(candidate -> mayMove || !candidate.move())
                .filter(candidate -> !severalDisks || leavesEnough(candidate))
                .min(Comparator.comparing(Candidate::move)
                        .thenComparingInt(Candidate::spare)
                        .thenComparing(Candidate::fromTheStart)
                        .thenComparingLong(Candidate::lagSince)
                        .thenComparing(
                                candidate -> takenOn(candidate.disk()).findAny().isPresent())
                        .thenComparing(candidate -> candidate.slot().volume())
                        .thenComparingInt(candidate -> candidate.slot().index()));
        next.ifPresent(candidate -> taken.put(candidate.slot(), candidate));
        return next.map(Candidate::slot);
    }

    /**
     * Whether a move should give its worker to a repair. Repairs whose last attempt has failed do not count, because they may come back every
     * few seconds for days.
     */
    synchronized boolean isWorkerWanted(ClusterMap map) {
        return taken.size() == atATime
                && due(map).anyMatch(candidate -> !candidate.move() && !obstacles.containsKey(candidate.slot()));
    }

    private Stream<Candidate> due(ClusterMap map) {
        long now = ticker.nanos();
        retryNanos.values().removeIf(until -> until - now <= 0);
        return map.volumesBehindOn(node).stream()
                .flatMap(volume -> candidates(map, volume).stream())
                .filter(candidate -> !retryNanos.containsKey(candidate.slot()) && !taken.containsKey(candidate.slot()));
    }

    /** Moves never keep a disk from its first repair. */
    private boolean leavesEnough(Candidate candidate) {
        return takenOn(candidate.disk()).allMatch(other -> other.move() && !candidate.move())
                || takenOn(candidate.disk()).count() + 1 <= atATime - taken.size() - 1;
    }

    private Stream<Candidate> takenOn(DiskId disk) {
        return taken.values().stream().filter(candidate -> candidate.disk().equals(disk));
    }

    synchronized void release(Slot slot, Duration pause) {
        taken.remove(slot);
        retryNanos.put(slot, ticker.nanos() + pause.toNanos());
    }

    /** Records an obstacle and returns whether it differs from the last one. A disk can be missing for days, and is logged only once. */
    synchronized boolean isNewObstacle(Slot slot, String obstacle) {
        return !obstacle.equals(obstacles.put(slot, obstacle));
    }

    /** Returns the extents that a member's attempts could not read. Only the worker that has taken the member may use them. */
    synchronized UnreadableExtents unreadable(Slot slot) {
        return unreadable.computeIfAbsent(slot, any -> new UnreadableExtents(ticker));
    }

    /** Forgets the failed attempts of a member that has caught up. */
    synchronized void forget(Slot slot) {
        unreadable.remove(slot);

        obstacles.remove(slot);
    }

    private List<Candidate> candidates(ClusterMap map, Volume volume) {
        int spare = volume.scheme()
                .spare(slot -> volume.isOnTrack(slot)
                        && map.answers(volume.members().get(slot).location()));
        return IntStream.range(0, volume.members().size())
                .filter(index -> isOwnAndBehind(volume.members().get(index)))
                .mapToObj(index -> new Candidate(
                        new Slot(volume.id(), index),
                        volume.members().get(index).disk(),
                        RepairBudget.onlyMoves(map, volume),
                        spare,
                        volume.members().get(index).isBehindFromTheStart(),
                        volume.isOnTrack(index) ? volume.members().get(index).behindSinceMillis() : 0))
                .toList();
    }

    private boolean isOwnAndBehind(Member member) {
        return member.node().equals(node) && !member.isCurrent();
    }
}
