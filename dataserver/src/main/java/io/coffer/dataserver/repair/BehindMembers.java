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
 * The members of this node that are behind, and whose turn it is: those of the most exposed volumes first, and on disks where nobody copies
 * yet. Who takes one has it alone. Where there are several disks, none gets more members at a time than it leaves to the others: one that
 * hangs would keep all who copy. Thread-safe.
 */
final class BehindMembers {
    private final NodeId node;
    private final Ticker ticker;
    private final int atATime;

    /** Where each member is that somebody has taken; guarded by this, as is the next. */
    private final Map<Slot, DiskId> taken = new HashMap<>();

    /** When a member that was given back may be taken again. */
    private final Map<Slot, Long> retryNanos = new HashMap<>();

    /** Why each member stayed behind at the last attempt. */
    private final Map<Slot, String> obstacles = new HashMap<>();

    private final Map<Slot, UnreadableExtents> unreadable = new HashMap<>();

    /** A member's place in the cluster map. */
    record Slot(VolumeId volume, int index) {}

    private record Candidate(Slot slot, DiskId disk, int spare, boolean fromTheStart) {}

    /** @param atATime members that may be taken */
    BehindMembers(NodeId node, Ticker ticker, int atATime) {
        this.atATime = atATime;
        this.node = node;
        this.ticker = ticker;
    }

    /** How many there are, by the map. */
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

    /** Whether something else is in a member's way than at the last attempt: a disk can be missing for days. */
    synchronized boolean isNewObstacle(Slot slot, String obstacle) {
        return !obstacle.equals(obstacles.put(slot, obstacle));
    }

    /** What the attempts of a member could not read; only for the thread that has taken it. */
    synchronized UnreadableExtents unreadable(Slot slot) {
        return unreadable.computeIfAbsent(slot, any -> new UnreadableExtents(ticker));
    }

    /** The member has everything. */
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
