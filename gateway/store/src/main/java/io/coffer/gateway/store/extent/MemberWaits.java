package io.coffer.gateway.store.extent;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/** Decides how long the writer of one extent waits for each member of its volume. Used by that writer's thread, except {@link #committed}. */
final class MemberWaits {
    /** The longest an fsync may take before the write counts as failed. */
    static final Duration COMMIT_TIMEOUT = Duration.ofSeconds(30);

    /** How much longer than enough of the others one member may take: a slow disk is waited for, a node that hangs isn't. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    /** A code has so many members that one of them is often slow, so it waits less long for the last one than copies do. */
    private static final Duration CODED_GRACE = Duration.ofMillis(500);

    /** A write that takes so long has waited for its member. */
    private static final Duration BLOCKED = Duration.ofMillis(5);

    private final Volume volume;
    private final ClusterMap map;
    private final Patience patience;
    private final SlowMemberDetector laggards;
    private final AtomicInteger durableCommits = new AtomicInteger();
    private long appendNanos;
    private boolean underWay = true;

    /** The extent counts among those that are being written until {@link #end}. */
    MemberWaits(Volume volume, ClusterMap map, Patience patience) {
        this.volume = volume;
        this.map = map;
        this.patience = patience;
        this.laggards = new SlowMemberDetector(volume.members().size(), patience);
        patience.extentBegins();
    }

    void appendBegins() {
        appendNanos = System.nanoTime();
    }

    /** Returns whether the member has become a laggard. */
    boolean appendEnds(int index, int bytes, boolean succeeded) {
        long waited = System.nanoTime() - appendNanos;
        if (waited > BLOCKED.toNanos() && succeeded) {
            patience.progressed(volume.members().get(index).disk());
        }
        return laggards.waited(index, waited, bytes);
    }

    /** Notes a successful commit, and the time that it took. */
    void committed(int index, long nanos) {
        patience.progressed(volume.members().get(index).disk());
        if (durableCommits.incrementAndGet() == Math.ceilDiv(volume.members().size(), 2)) {
            patience.committed(nanos);
        }
    }

    boolean isBusy(int index) {
        return busyNanos(index) > 0;
    }

    /** A disk that the cluster has found slow makes progress too, but would set the pace of all writes. */
    private long busyNanos(int index) {
        DiskId disk = volume.members().get(index).disk();
        return map.isSlow(disk) ? 0 : patience.busyNanos(disk);
    }

    /** The time for which a member may take no bytes, if the extent would count without it. */
    Duration stallLimit(int index) {
        long busy = busyNanos(index);
        long least = Math.max(GRACE.toNanos(), laggards.allowedNanos(index));
        return Duration.ofNanos(busy == 0 ? least : Math.max(least, System.nanoTime() - appendNanos + busy));
    }

    void awaitCopies(CommitTally commits, Predicate<IntPredicate> quorum) throws InterruptedException {
        commits.await(quorum, COMMIT_TIMEOUT);
        commits.awaitRest(quorum, patience.forCommit(GRACE.toNanos()));
    }

    /** Once it can be read, a code need not wait long for its quorum: it can be written elsewhere. Where all are slow, all get more time. */
    void awaitCode(CommitTally commits) throws InterruptedException {
        long begun = System.nanoTime();
        commits.await(volume.scheme()::isReadQuorum, COMMIT_TIMEOUT);
        long twice = 2 * (System.nanoTime() - begun);
        commits.await(volume.scheme()::isWriteQuorum, patience.forCommit(Math.max(twice, GRACE.toNanos())));
        commits.awaitRest(
                volume.scheme()::isWriteQuorum,
                patience.forCommit(Math.clamp(twice, CODED_GRACE.toNanos(), GRACE.toNanos())));
    }

    /** Waits for the pending commits while one of their disks makes progress. */
    void awaitBusy(CommitTally commits, long askedNanos) throws InterruptedException {
        while (true) {
            long busy = commits.pending().mapToLong(this::busyNanos).max().orElse(0);
            long left = Math.min(busy, COMMIT_TIMEOUT.toNanos() - (System.nanoTime() - askedNanos));
            if (left <= 0) {
                return;
            }
            commits.awaitAll(Duration.ofNanos(left));
        }
    }

    /** May be called several times. */
    void end() {
        if (underWay) {
            underWay = false;
            patience.extentEnds();
        }
    }
}
