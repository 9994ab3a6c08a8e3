package io.coffer.dataserver.repair;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Schedules this node's members that are behind. Members of the volumes with the least redundancy come first, and disks without a running
 * comparison are preferred. Each member is taken by one worker at a time.
 *
 * <p>On a node with several disks, a disk gets a further worker only if at least as many workers stay free as it then occupies. Otherwise one
 * hung disk could block all workers. Thread-safe.
 */
final class BehindMembers {
    private final NodeId node;
    private final Ticker ticker;
    private final int atATime;

    /** The disk of each member that a worker has taken. Guarded by this, as are the other maps. */
    private final Map<Slot, DiskId> taken = new HashMap<>();

    /** The earliest time at which a released member may be taken again. */
    private final Map<Slot, Long> retryNanos = new HashMap<>();

    /** Why each member stayed behind at the last attempt. */
    private final Map<Slot, String> obstacles = new HashMap<>();

    private final Map<Slot, UnreadableExtents> unreadable = new HashMap<>();

    /** Identifies a member by its volume and index. */
    record Slot(VolumeId volume, int index) {}

    private record Candidate(Slot slot, DiskId disk, int spare, boolean fromTheStart) {}

    /** @param atATime the number of workers */
    BehindMembers(NodeId node, Ticker ticker, int atATime) {
        this.atATime = atATime;
        this.node = node;
        this.ticker = ticker;
    }

    /** Counts this node's members that are behind in the map. */
    int count(ClusterMap map) {
        int waiting = 0;
        for (Volume volume : map.volumes().values()) {
            for (Member member : volume.members()) {
                waiting += isOwnAndBehind(member) ? 1 : 0;
            }
        }
        return waiting;
    }

    synchronized Optional<Slot> take(ClusterMap map) {
        long now = ticker.nanos();
        retryNanos.values().removeIf(until -> until - now <= 0);
        boolean severalDisks = map.disks().values().stream()
                        .filter(disk -> disk.node().equals(node))
                        .count()
                > 1;
        Optional<Candidate> next = map.volumes().values().stream()
                .flatMap(volume -> candidates(map, volume).stream())
                .filter(candidate -> !retryNanos.containsKey(candidate.slot()) && !taken.containsKey(candidate.slot()))
                .filter(candidate -> !severalDisks || leavesEnough(candidate.disk()))
                .min(Comparator.comparingInt(Candidate::spare)
                        .thenComparing(Candidate::fromTheStart)
                        .thenComparing(candidate -> taken.containsValue(candidate.disk()))
                        .thenComparing(candidate -> candidate.slot().volume())
                        .thenComparingInt(candidate -> candidate.slot().index()));
        next.ifPresent(candidate -> taken.put(candidate.slot(), candidate.disk()));
        return next.map(Candidate::slot);
    }

    private boolean leavesEnough(DiskId disk) {
        int mine = Collections.frequency(taken.values(), disk);
        return mine == 0 || mine + 1 <= atATime - taken.size() - 1;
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
        int liveCurrent = (int) volume.members().stream()
                .filter(member -> member.isCurrent() && map.answers(member.location()))
                .count();
        return IntStream.range(0, volume.members().size())
                .filter(index -> isOwnAndBehind(volume.members().get(index)))
                .mapToObj(index -> new Candidate(
                        new Slot(volume.id(), index),
                        volume.members().get(index).disk(),
                        liveCurrent - volume.scheme().readQuorum(),
                        volume.members().get(index).isBehindFromTheStart()))
                .toList();
    }

    private boolean isOwnAndBehind(Member member) {
        return member.node().equals(node) && !member.isCurrent();
    }
}
