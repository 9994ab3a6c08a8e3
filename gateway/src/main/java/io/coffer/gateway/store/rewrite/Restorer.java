package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FindRuns;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.FoundRuns;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.GroupRounds;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Fetches local copies for this gateway's share of the restores in progress. Each copy is stored by itself, so any gateway can continue. Used by one thread. */
public final class Restorer implements Step {

    private static final int RESTORES_PER_PAGE = 16;

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final GatewayShare.Source share;
    private final GroupRounds rounds;

    Restorer(Rewrites rewrites, GatewayShare.Source share) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.rounds = new GroupRounds(rewrites.groupsForClasses(), group -> list(group, null));
    }

    Job job() {
        return rounds.job(JobKind.TIER_RESTORES).resting(() -> rounds.hasFailed() ? 1 : 0);
    }

    @Override
    public Progress run() throws Exception {
        return rounds.run();
    }

    private void list(GroupId group, @Nullable VersionRestore after) throws RefusedException, RequestException {
        List<VersionRestore> page = rounds.found(
                group,
                metadata.query(group, new TierQuery.ListRestores(after, RESTORES_PER_PAGE))
                        .restores());
        LongPredicate isMine = share.get();
        for (VersionRestore restore : page) {
            if (isMine.test(restore.key().hashCode())) {
                rounds.then(() -> advance(group, restore, ByteBuffer.allocate(0)));
            }
        }
        if (page.size() == RESTORES_PER_PAGE) {
            rounds.then(() -> list(group, page.getLast()));
        }
    }

    private void advance(GroupId group, VersionRestore restore, ByteBuffer position)
            throws JobException, RefusedException, RequestException {
        Bucket bucket = rewrites.buckets.find(restore.bucket()).orElse(null);
        // A split leaves the restore on both sides, and the one with the key carries it out.
        if (bucket == null
                || !MetadataService.partitionOf(bucket, restore.key()).group().equals(group)) {
            metadata.submit(group, new TierCommand.FinishRestore(null, restore));
            return;
        }
        if (bucket.state() != Bucket.State.ACTIVE) {
            return;
        }
        RunRewriter.Target target =
                rewrites.target(bucket, MetadataService.partitionOf(bucket, restore.key()), List.of());
        FoundRuns found = metadata.query(
                group, new FindRuns(target.ref(), restore.key(), position, Long.MAX_VALUE, false, Query.MAX_PAGE));
        VersionRestore complete = metadata
                .query(
                        group,
                        new TierQuery.GetRestore(
                                bucket.id(),
                                restore.key(),
                                restore.version(),
                                metadata.idClock().millis()))
                .restores()
                .stream()
                .filter(known -> !known.isOngoing())
                .findFirst()
                .orElse(null);
        for (FoundRun run : found.runs()) {
            if (run.version() == restore.version().sequence()
                    && run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    && slice.volume().isTier()) {
                try {
                    fetch(
                            group,
                            target.layout(),
                            slice,
                            complete == null ? expiry(restore) : complete.expiresMillis(),
                            complete != null);
                } catch (ChunkException e) {
                    throw new JobException("%s/%s could not be restored: %s"
                            .formatted(bucket.qualifiedName(), restore.key(), e.getMessage()));
                }
            }
        }
        if (found.next().hasRemaining()) {
            rounds.then(() -> advance(group, restore, found.next()));
        } else {
            metadata.submit(group, new TierCommand.FinishRestore(target.ref(), restore.until(expiry(restore))));
        }
    }

    /** The copies of a restore that has passed midnight expire before it does. Their bytes are then read from the tier. */
    private long expiry(VersionRestore restore) {
        return LifecycleDay.REAL.after(metadata.idClock().millis(), restore.days());
    }

    /** @param checksCopy whether a copy that exists is read, and replaced if that fails */
    private void fetch(GroupId group, PolicyLayout layout, ExtentSlice remote, long expiresMillis, boolean checksCopy)
            throws ChunkException, JobException, RefusedException, RequestException {
        boolean needsNone = metadata.submit(group, new TierCommand.KeepCopy(remote.extent(), null, expiresMillis))
                        .count()
                > 0;
        ExtentId lost = needsNone && checksCopy ? unreadableCopy(group, remote) : null;
        if (needsNone && lost == null) {
            return;
        }
        long length = remote.extentLength();
        VolumeKind kind = layout.policy().kindFor(length);
        Volume volume = rewrites.copier
                .choose(kind, layout::hasRoom)
                .orElseThrow(() -> new JobException("no volume of " + kind + " has all its members and free space"));
        // With an unrelated id, a restore of the metadata does not take the copy for the place to which the bytes have
        // moved.
        ExtentSlice copy = new ExtentSlice(rewrites.copier.newId(), volume.id(), group, length, 0, length);
        if (rewrites.copier.copy(
                remote,
                volume,
                copy.extent(),
                () -> metadata.submit(group, new TierCommand.KeepCopy(remote.extent(), copy, expiresMillis, lost))
                                .count()
                        > 0)) {
            rewrites.restoredBytes.add(length);
        }
    }

    private @Nullable ExtentId unreadableCopy(GroupId group, ExtentSlice remote)
            throws ChunkException, RefusedException, RequestException {
        if (!metadata.hasReached(KnownVersions.RELEASE_0_4)
                || !(metadata.query(group, new TierQuery.GetCopy(remote)).runs().getFirst()
                        instanceof DataRun.ExtentRun(ExtentSlice copy))
                || copy.volume().isTier()) {
            return null;
        }
        try {
            rewrites.copier.check(copy);
            return null;
        } catch (ChunkException e) {
            if (e.error() == ChunkError.OVERLOADED) {
                throw e;
            }
            return copy.extent();
        }
    }
}
