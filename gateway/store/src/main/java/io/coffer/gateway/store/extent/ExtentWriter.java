package io.coffer.gateway.store.extent;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import io.coffer.common.trace.Work;
import io.coffer.gateway.store.placement.VolumePlacement;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes one extent to all members of a volume in parallel, replicated or erasure-coded. It waits for busy members, and drops those that fail or hang. A replicated
 * write continues while it has a write quorum. A coded write continues while it stays readable, because the caller can then read it
 * and write it elsewhere, but it succeeds only with a write quorum.
 *
 * <p>A write does not succeed without a member whose disk is full or nearly full, because repair could not supply that chunk. In
 * that case a replicated write also continues while it stays readable. Used by one thread.
 */
final class ExtentWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ExtentWriter.class);

    /** How long a discard waits for commits under way: many times what one takes. */
    private static final Duration DISCARD_WAIT = Duration.ofSeconds(2);

    /** How long the members get to say whether they take a chunk, before the extent can no longer go elsewhere. */
    private static final Duration OPENING_WAIT = Duration.ofMillis(500);

    private final Volume volume;
    private final ExtentId extent;
    private final ChunkPlaces places;
    private final ClusterMap map;

    /** Null for copies. */
    private final @Nullable StripeEncoder encoder;

    /** By piece for a code; one for all copies. */
    private final List<BlockChecksums> checksums;

    private final MemberWaits waits;
    private final MemberTimes times;

    /** The slots of asynchronous sites that were left out on purpose. */
    private final BitSet deferred = new BitSet();

    /** By member index; null once the member has failed, as is its commit. */
    private final List<@Nullable ChunkWriter> writers = new ArrayList<>();

    private final List<@Nullable CompletableFuture<Void>> commits = new ArrayList<>();
    /**
     * The pending opens of a long extent. Members get their first bytes late, so their refusals are noticed here while the extent can
     * still go elsewhere. A short extent can do so until its end.
     */
    private final List<@Nullable CompletableFuture<Void>> openings = new ArrayList<>();

    /** The commits that succeeded within their lease. */
    private final AtomicInteger promptCommits = new AtomicInteger();

    private long commitNanos;

    private @Nullable CommitTally tally;
    private @Nullable ChunkException firstFailure;

    /** The failure of a member that lacks the room to catch up. */
    private @Nullable ChunkException lastingFailure;

    private boolean stale;

    private ExtentWriter(
            Volume volume,
            ExtentId extent,
            ChunkPlaces places,
            @Nullable StripeEncoder encoder,
            ClusterMap map,
            Patience patience) {
        this.map = map;
        this.encoder = encoder;
        this.checksums = Stream.generate(BlockChecksums::new)
                .limit(encoder == null ? 1 : volume.scheme().layout().width())
                .toList();
        this.waits = new MemberWaits(volume, map, patience);
        this.times = new MemberTimes(volume);
        this.volume = volume;
        this.extent = extent;
        this.places = places;
        for (int index = 0; index < volume.members().size(); index++) {
            writers.add(null);
            commits.add(null);
            openings.add(null);
        }
    }

    /**
     * Opens a chunk on every member.
     *
     * @param encoder for a coded volume, else null; it belongs to the writer from here on
     * @param map a code leaves out the members that are known not to take writes now, as far as its write quorum allows
     * @param defers whether to leave out the members of asynchronous sites that have the room to catch up
     * @throws ChunkException a member's reason, if the extent cannot count; nothing is left behind
     */
    static ExtentWriter open(
            Volume volume,
            ExtentId extent,
            long length,
            ChunkPlaces places,
            @Nullable StripeEncoder encoder,
            ClusterMap map,
            Patience patience,
            boolean defers)
            throws ChunkException {
        ExtentWriter writer = new ExtentWriter(volume, extent, places, encoder, map, patience);
        ProtectionScheme scheme = volume.scheme();
        long chunkLength = Math.ceilDiv(length, scheme.readQuorum());
        boolean leaveOut =
                encoder != null && scheme.isWriteQuorum(volume.slots(member -> !writer.isAbsent(member.location())));
        for (int index = 0; index < scheme.width(); index++) {
            Member.Location place = volume.members().get(index).location();
            if (defers && scheme.isAsync(index) && writer.canCatchUp(place)) {
                writer.deferred.set(index);
            } else if (!leaveOut || !writer.isAbsent(place)) {
                writer.create(index, new ChunkDescriptor(writer.address(index), scheme.layout(), chunkLength, length));
            }
        }
        writer.requireQuorum();
        return writer;
    }

    private boolean isAbsent(Member.Location place) {
        return (!VolumePlacement.takesWrites(map, place) || places.health().avoidWrites(place)) && canCatchUp(place);
    }

    private boolean canCatchUp(Member.Location place) {
        return !map.isNearlyFull(place.disk()) && !places.health().isFull(place);
    }

    private void create(int index, ChunkDescriptor chunk) {
        try {
            ChunkWriter writer =
                    places.store(volume.members().get(index).location()).create(chunk);
            writers.set(index, writer);
            writer.limitStalls(() -> stallLimit(index));
            if (chunk.extentLength() > RetryBudget.PER_EXTENT) {
                openings.set(index, writer.opened());
            }
        } catch (ChunkException e) {
            fail(index, e);
        }
    }

    private ChunkAddress address(int index) {
        return new ChunkAddress(volume.members().get(index).disk(), volume.id(), volume.epoch(), extent, index);
    }

    /** Appends the buffer's remaining bytes to the extent; consumes the buffer. */
    void write(ByteBuffer data) throws ChunkException {
        noticeRefusals();
        if (encoder == null) {
            checksums.getFirst().update(data.duplicate());
            for (int index = 0; index < writers.size(); index++) {
                append(index, data.duplicate());
            }
            data.position(data.limit());
        } else {
            encoder.write(data, this::appendPiece);
        }
        if (!toGoOn().test(this::isAlive)) {
            throw giveUp();
        }
    }

    private Predicate<IntPredicate> toGoOn() {
        return encoder == null && lastingFailure == null
                ? volume.scheme()::isWriteQuorum
                : volume.scheme()::isReadQuorum;
    }

    private void noticeRefusals() {
        for (int index = 0; index < openings.size(); index++) {
            CompletableFuture<Void> opening = openings.get(index);
            if (opening != null && opening.isDone()) {
                openings.set(index, null);
                if (writers.get(index) != null) {
                    settle(index, opening);
                }
            }
        }
    }

    /** Waits briefly until every member has taken or refused its chunk. Those that refused are left out, and the silent ones stay. */
    void awaitOpenings() {
        long deadline = System.nanoTime() + OPENING_WAIT.toNanos();
        for (int index = 0; index < writers.size(); index++) {
            ChunkWriter writer = writers.get(index);
            if (writer != null) {
                CompletableFuture<Void> opening = writer.opened();
                awaitEnd(opening, deadline);
                if (opening.isDone()) {
                    settle(index, opening);
                }
            }
        }
    }

    /** Sends the next bytes of a piece to its member in each site. */
    private void appendPiece(int piece, ByteBuffer bytes) {
        checksums.get(piece).update(bytes.duplicate());
        for (int index = piece; index < writers.size(); index += checksums.size()) {
            if (isAlive(index)) {
                appendCell(index, bytes.duplicate());
            }
        }
    }

    private void appendCell(int index, ByteBuffer bytes) {
        if (append(index, bytes) && writers.get(index) != null && isDispensable(index) && !waits.isBusy(index)) {
            fail(index, new ChunkException(ChunkError.OVERLOADED, "it holds up the other members"));
        }
    }

    private boolean isDispensable(int index) {
        return toGoOn().test(slot -> slot != index && isAlive(slot))
                && canCatchUp(volume.members().get(index).location());
    }

    /** The time for which a member may take no bytes. It is short only while the extent would count without the member. */
    private Duration stallLimit(int index) {
        if (!isDispensable(index) || !volume.scheme().isWriteQuorum(slot -> slot != index && isAlive(slot))) {
            return MemberWaits.COMMIT_TIMEOUT;
        }
        return waits.stallLimit(index);
    }

    /** Returns whether the member has become a laggard. */
    private boolean append(int index, ByteBuffer bytes) {
        ChunkWriter writer = writers.get(index);
        if (writer == null) {
            return false;
        }
        int length = bytes.remaining();
        long begun = System.nanoTime();
        waits.appendBegins();
        try (Work.Scope _ = times.waiting()) {
            writer.write(bytes);
        } catch (ChunkException e) {
            fail(index, e);
        }
        times.appended(index, System.nanoTime() - begun, length);
        return waits.appendEnds(index, length, isAlive(index));
    }

    /** Asks every member to make its chunk durable; {@link #await} waits for it. */
    void commit() {
        if (encoder != null) {
            encoder.close();
        }
        CommitTally counting =
                new CommitTally(IntStream.range(0, writers.size()).filter(this::isAlive));
        tally = counting;
        commitNanos = System.nanoTime();
        for (int index = 0; index < writers.size(); index++) {
            ChunkWriter writer = writers.get(index);
            if (writer != null) {
                int slot = index;
                CompletableFuture<Void> commit = writer.commit(checksums
                        .get(encoder == null ? 0 : volume.scheme().piece(slot))
                        .result());
                commits.set(index, commit);
                commit.whenComplete((done, failure) -> {
                    times.committed(slot, System.nanoTime() - commitNanos);
                    if (failure == null) {
                        waits.committed(slot, System.nanoTime() - commitNanos);
                        if (isWithinLease()) {
                            promptCommits.incrementAndGet();
                        }
                    }
                    counting.settled(slot, failure == null);
                });
            }
        }
    }

    private boolean isWithinLease() {
        return System.nanoTime() - commitNanos < ChunkStore.COMMIT_LEASE.toNanos();
    }

    /** Once the members that missed it are behind: whether that, or the last commit, came too late to rely on the first commit. */
    boolean isLate() {
        return promptCommits.get() < writers.size() && !isWithinLease();
    }

    /** Waits until every member answered, but when the write quorum has, long only for busy ones. Throws if the extent does not count. */
    void await() throws ChunkException {
        CommitTally counting = tally;
        if (counting == null) {
            throw new IllegalStateException("not committed");
        }
        try (Work.Scope _ = times.waiting()) {
            if (encoder == null) {
                waits.awaitCopies(counting, toGoOn());
            } else {
                waits.awaitCode(counting);
            }
            waits.awaitBusy(counting, commitNanos);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        } finally {
            waits.end();
        }
        for (int index = 0; index < commits.size(); index++) {
            CompletableFuture<Void> commit = commits.get(index);
            if (commit != null) {
                settle(index, commit);
            }
        }
        times.report();
        requireQuorum();
    }

    /** Whether the extent counts with the members that are left. */
    boolean hasQuorum() {
        return lastingFailure == null && volume.scheme().isWriteQuorum(this::isAlive);
    }

    /** After {@link #await}, however it ended: whether it has gone on to be read back, and enough chunks are durable for that. */
    boolean canBeReadBack() {
        return (encoder != null || lastingFailure != null) && volume.scheme().isReadQuorum(this::isDurable);
    }

    private boolean isDurable(int index) {
        CompletableFuture<Void> commit = commits.get(index);
        return commit != null && commit.state() == Future.State.SUCCESS;
    }

    private void settle(int index, CompletableFuture<Void> commit) {
        if (!commit.isDone()) {
            // After so short a wait, a code knows nothing of the node's other disks. Where one node has all members,
            // only the disk can be avoided.
            boolean ofNode = encoder == null
                    && volume.members().stream().map(Member::node).distinct().count() > 1;
            ChunkError error = ofNode ? ChunkError.UNAVAILABLE : ChunkError.OVERLOADED;
            times.committed(index, System.nanoTime() - commitNanos);
            fail(index, new ChunkException(error, "no acknowledgement in time"));
            return;
        }
        try {
            commit.join();
        } catch (CompletionException e) {
            fail(index, asChunkException(e.getCause()));
        }
    }

    ExtentId extent() {
        return extent;
    }

    Volume volume() {
        return volume;
    }

    /** The members that don't have it. */
    List<Integer> missed() {
        List<Integer> missed = new ArrayList<>();
        for (int index = 0; index < writers.size(); index++) {
            if (writers.get(index) == null) {
                missed.add(index);
            }
        }
        return missed;
    }

    /** Whether it lacks a member that it was meant for. */
    boolean isDegraded() {
        for (int index = 0; index < writers.size(); index++) {
            if (!isAlive(index) && !deferred.get(index)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a member knows a newer epoch: the volume has changed. */
    boolean isStale() {
        return stale;
    }

    /**
     * Deletes the reachable chunks of a failed write. It first awaits running commits, because a commit that follows the deletion
     * would leave its chunk behind. Remaining chunks are later collected as orphans.
     */
    void discard() {
        long deadline = System.nanoTime() + DISCARD_WAIT.toNanos();
        for (int index = 0; index < commits.size(); index++) {
            CompletableFuture<Void> commit = commits.get(index);
            if (commit != null
                    && !isOverdue(index, commit)
                    && !places.health().avoidDeletes(volume.members().get(index).location())) {
                awaitEnd(commit, deadline);
                try {
                    places.store(volume.members().get(index).location()).delete(address(index));
                } catch (ChunkException e) {
                    LOG.debug(
                            "cannot delete a chunk of extent {}, which is left to the orphan collector: {}",
                            extent,
                            e.getMessage());
                }
            }
        }
    }

    /** A member that was given up as late would keep a deletion waiting just as long. */
    private boolean isOverdue(int index, CompletableFuture<Void> commit) {
        return writers.get(index) == null && !commit.isDone();
    }

    private void awaitEnd(CompletableFuture<Void> call, long deadline) {
        try (Work.Scope _ = times.waiting()) {
            call.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a member refused a write or answered late", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        waits.end();
        times.report();
        if (encoder != null) {
            encoder.close();
        }
        for (ChunkWriter writer : writers) {
            if (writer != null) {
                writer.close();
            }
        }
    }

    private void fail(int index, ChunkException cause) {
        times.failed(index);
        ChunkWriter writer = writers.set(index, null);
        if (writer != null) {
            writer.close();
        }
        Member.Location place = volume.members().get(index).location();
        if (!Thread.currentThread().isInterrupted()) {
            places.health().failed(place, cause.error());
        }
        if (cause.error() == ChunkError.DISK_FULL || lastingFailure == null && !canCatchUp(place)) {
            lastingFailure = cause;
        }
        stale |= cause.error() == ChunkError.STALE_EPOCH;
        if (firstFailure == null) {
            firstFailure = cause;
        }
        LOG.debug("extent {}: member {} of volume {}: {}", extent, index, volume.id(), cause.getMessage());
    }

    private boolean isAlive(int index) {
        return writers.get(index) != null;
    }

    private void requireQuorum() throws ChunkException {
        if (!hasQuorum()) {
            throw giveUp();
        }
    }

    private ChunkException giveUp() {
        close();
        ChunkException reason = lastingFailure != null ? lastingFailure : firstFailure;
        return reason != null ? reason : new ChunkException(ChunkError.UNAVAILABLE, "too few members");
    }

    private static ChunkException asChunkException(@Nullable Throwable cause) {
        return cause instanceof ChunkException chunk
                ? chunk
                : new ChunkException(ChunkError.UNAVAILABLE, "commit failed", cause);
    }
}
