package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.OwnedTier;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.gateway.store.tier.TierState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings back the versions that moved to a remote tier after the backup from which the metadata were restored. Their runs name extents that were
 * deleted since, and the tier has the same bytes under the same origin, encrypted if they were plaintext then. At a remote archive, one pass orders all restores, and later
 * ones fetch the bytes. Used by one thread.
 */
final class Rescue implements TierUpkeep.Task {

    private static final Logger LOG = LoggerFactory.getLogger(Rescue.class);

    /** The remote objects that one walk looks for, which bounds the memory. */
    private static final int OBJECTS_PER_WALK = HeapShare.RESCUE.entries(100);

    private final Rewrites rewrites;
    private final StorageClass tier;
    private final TierState.Claim claim;

    /** The objects that the metadata do not name, by their origin. */
    private final Map<Long, List<TierObject>> unnamed = new HashMap<>();

    private final ArchiveWaits waits;
    private String position = "";

    /** The time from which another pass is worthwhile; 0 if this one has had to wait for nothing. */
    private long againMillis;

    /** Whether this pass has left a run whose encrypted copy needs a later cluster version. */
    private boolean needsUpgrade;

    private @Nullable ClusterWalk walk;

    Rescue(Rewrites rewrites, StorageClass tier, TierState.Claim claim) {
        this.rewrites = rewrites;
        this.tier = tier;
        this.claim = claim;
        this.waits = new ArchiveWaits(rewrites);
    }

    @Override
    public boolean isResting() {
        return waits.isResting(this);
    }

    @Override
    public boolean step() throws JobException, RefusedException, RemoteException, RequestException {
        if (needsUpgrade && walk == null && position.isEmpty()) {
            if (!rewrites.keys.converted().isUsable()) {
                throw new JobException(
                        "the tier has lost versions in encrypted form, which return after coffer admin upgrade finish");
            }
            needsUpgrade = false;
        }
        if (walk == null) {
            OwnedTier.Page page = rewrites.tiers.own(tier).list(position);
            for (TierObject object : OrphanSweep.unnamed(rewrites, page.objects())) {
                unnamed.computeIfAbsent(object.extent().low(), _ -> new ArrayList<>(1))
                        .add(object);
            }
            position = page.next();
            if (position.isEmpty() || unnamed.size() >= OBJECTS_PER_WALK) {
                walk = ClusterWalk.ofRuns(rewrites, this::examine);
            }
        } else if (!walk.step()) {
            if (position.isEmpty() && againMillis != 0) {
                waits.rest(this, againMillis);
                againMillis = 0;
            } else if (position.isEmpty() && !needsUpgrade) {
                TierState.Claim done = new TierState.Claim(claim.token(), claim.heldBeforeMillis(), false);
                rewrites.tiers.change(tier, state -> state.claim().equals(claim) ? state.with(done) : state);
                return false;
            }
            unnamed.clear();
            walk = null;
        }
        return true;
    }

    private void examine(Bucket bucket, Partition partition, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        for (FoundRun run : runs) {
            if (!(run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))) {
                continue;
            }
            ExtentSlice same = sameBytes(run, slice);
            if (same != null && !exists(slice)) {
                if (!mayReplace(run, slice)) {
                    LOG.error(
                            "a locked version of {}/{} cannot be read from its tier, and is not replaced by the copy in the tier {};"
                                    + " keep the held objects there, and take it over again when the former tier answers",
                            bucket.qualifiedName(),
                            run.key(),
                            tier.name());
                    continue;
                }
                if (same.extentLength() != slice.extentLength() && !run.plaintext()) {
                    needsUpgrade = true;
                    continue;
                }
                if (isAwaited(same)) {
                    continue;
                }
                rewrites.buckets.settle(bucket);
                RunRewriter.Result result =
                        rewrites.rewriter.rescue(rewrites.target(bucket, partition, List.of()), run, same);
                if (!result.failed().isEmpty() && isDamaged(same)) {
                    LOG.error("bucket {}: {}", bucket.qualifiedName(), result.problem());
                    continue;
                }
                if (!result.failed().isEmpty()) {
                    throw new JobException("bucket " + bucket.qualifiedName() + ": " + result.problem());
                }
                rewrites.metadata.submit(
                        partition.group(), new TierCommand.QueueMoves(bucket.id(), List.of(run.key())));
                LOG.info(
                        "{} lost bytes of {}/{} were found in the tier {}",
                        slice.extentLength(),
                        bucket.qualifiedName(),
                        run.key(),
                        tier.name());
            }
        }
    }

    private boolean isAwaited(ExtentSlice remote) throws JobException, RequestException {
        if (!tier.isRemoteArchive()) {
            return false;
        }
        ArchiveWaits.Awaited awaited = waits.order(List.of(remote), Retrieval.STANDARD);
        if (!awaited.problem().isEmpty()) {
            throw new JobException("a lost version cannot be rescued, because " + awaited.problem());
        }
        if (!awaited.extents().isEmpty()) {
            againMillis = Math.max(againMillis, awaited.nextMillis());
        }
        return !awaited.extents().isEmpty();
    }

    /** Whoever can cut off a tier, or add an object to one, must not replace the locked bytes in it. The remote has to say that it lacks them. */
    private boolean mayReplace(FoundRun run, ExtentSlice slice) throws RequestException {
        return !run.isLocked()
                || !run.isInTier()
                || ((tier.takesLocked() || slice.volume().equals(tier.id())) && isDamaged(slice));
    }

    /** The backup names the object already if it had been made for another run of the same extent. */
    private @Nullable ExtentSlice sameBytes(FoundRun run, ExtentSlice slice) {
        ExtentSlice successor = run.successor();
        if (successor != null && successor.volume().equals(tier.id())) {
            return successor;
        }
        return unnamed.getOrDefault(slice.origin(), List.of()).stream()
                .filter(object -> object.length() == slice.extentLength() || object.length() == slice.encryptedLength())
                .findFirst()
                .map(object ->
                        new ExtentSlice(object.extent(), tier.id(), slice.owner(), object.length(), 0, object.length()))
                .orElse(null);
    }

    /** Another attempt cannot help then, and the other versions must not wait for it. */
    private boolean isDamaged(ExtentSlice remote) throws RequestException {
        try {
            rewrites.copier.check(remote);
            return false;
        } catch (ChunkException e) {
            return e.error() == ChunkError.CORRUPT || e.error() == ChunkError.NOT_FOUND;
        }
    }

    private boolean exists(ExtentSlice slice) throws RequestException {
        try {
            rewrites.copier.read(slice, 0, ByteBuffer.allocate(1));
            return true;
        } catch (ChunkException e) {
            return e.error() == ChunkError.ARCHIVED;
        }
    }
}
