package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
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
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.metadata.GroupRounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.placement.BackgroundRoom;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/** Fetches local copies for this gateway's share of the restores in progress. Each copy is stored by itself, so any gateway can continue. Used by one thread. */
public final class Restorer implements Step {

    private static final int RESTORES_PER_PAGE = 16;

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final WorkAssignment.Source share;
    private final GroupRounds rounds;
    private final ArchiveWaits waits;

    /**
     * A walk through the runs of a restore's key.
     *
     * @param expiresMillis the expiry that the restore would have got at its start
     * @param hasArchive whether it has met an extent in a remote archive
     * @param isWaiting whether the remote has yet to restore one of those
     */
    private record Walk(ByteBuffer position, long expiresMillis, boolean hasArchive, boolean isWaiting) {}

    /**
     * @param encrypts whether the remote extent has plaintext that must not reach the drives
     * @param lost the unreadable copy that the new one replaces
     */
    private record Wanted(
            ExtentSlice remote, boolean encrypts, @Nullable ExtentId lost) {
        long length() {
            return encrypts ? remote.encryptedLength() : remote.extentLength();
        }
    }

    Restorer(Rewrites rewrites, WorkAssignment.Source share) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.share = share;
        this.waits = new ArchiveWaits(rewrites);
        this.rounds = new GroupRounds(rewrites.groupsForClasses(), group -> list(group, null));
    }

    Job job() {
        return rounds.job(JobKind.TIER_RESTORES, this).resting(() -> rounds.hasFailed() ? 1 : 0);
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
            if (isMine.test(restore.key().hashCode()) && !waits.isResting(restore)) {
                rounds.then(() -> begin(group, restore));
            }
        }
        if (page.size() == RESTORES_PER_PAGE) {
            rounds.then(() -> list(group, page.getLast()));
        }
    }

    private void begin(GroupId group, VersionRestore restore) throws JobException, RefusedException, RequestException {
        advance(group, restore, new Walk(ByteBuffer.allocate(0), expiry(restore), false, false));
    }

    private void advance(GroupId group, VersionRestore restore, Walk walk)
            throws JobException, RefusedException, RequestException {
        Bucket bucket = rewrites.buckets.findEvenDeleted(restore.bucket()).orElse(null);
        // A split leaves the restore on both sides, and the one with the key carries it out.
        if (bucket == null
                || !MetadataService.partitionOf(bucket, restore.key()).group().equals(group)) {
            metadata.submit(group, new TierCommand.FinishRestore(null, restore));
            return;
        }
        if (!bucket.hasUpkeep()) {
            return;
        }
        RunRewriter.Target target =
                rewrites.target(bucket, MetadataService.partitionOf(bucket, restore.key()), List.of());
        FoundRuns found = metadata.query(
                group,
                new FindRuns(target.ref(), restore.key(), walk.position(), Long.MAX_VALUE, false, Query.MAX_PAGE));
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
        long expires = complete == null ? expiry(restore) : complete.expiresMillis();
        boolean hasArchive = walk.hasArchive();
        Map<ExtentSlice, Wanted> archived = new LinkedHashMap<>();
        ArchiveWaits.Awaited awaited;
        try {
            for (FoundRun run : found.runs()) {
                if (run.version() == restore.version().sequence()
                        && run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                        && slice.volume().isTier()) {
                    boolean isInArchive = rewrites.copier.isInArchive(slice);
                    hasArchive |= isInArchive;
                    Wanted wanted = prolong(group, slice, run.plaintext(), expires, complete != null);
                    if (wanted != null && isInArchive) {
                        archived.put(slice, wanted);
                    } else if (wanted != null) {
                        fetch(group, target.layout(), wanted, expires);
                    }
                }
            }
            awaited = waits.order(List.copyOf(archived.keySet()), restore.retrieval());
            for (Wanted wanted : archived.values()) {
                if (!awaited.extents().contains(wanted.remote().extent())) {
                    fetch(group, target.layout(), wanted, expires);
                }
            }
        } catch (ChunkException e) {
            throw failure(bucket, restore, String.valueOf(e.getMessage()));
        }
        if (!awaited.problem().isEmpty()) {
            throw failure(bucket, restore, awaited.problem());
        }
        if (!awaited.extents().isEmpty()) {
            waits.rest(restore, awaited.nextMillis());
        }
        Walk next = new Walk(
                found.next(),
                walk.expiresMillis(),
                hasArchive,
                walk.isWaiting() || !awaited.extents().isEmpty());
        if (next.position().hasRemaining()) {
            rounds.then(() -> advance(group, restore, next));
        } else if (!next.isWaiting()) {
            finish(group, target, restore, next);
        }
    }

    private static JobException failure(Bucket bucket, VersionRestore restore, String cause) {
        return new JobException(
                "%s/%s could not be restored: %s".formatted(bucket.qualifiedName(), restore.key(), cause));
    }

    /** The copies of a walk that has passed midnight expire before the restore does. An ordinary tier stands in for them, but a remote archive cannot. */
    private void finish(GroupId group, RunRewriter.Target target, VersionRestore restore, Walk walk)
            throws RefusedException, RequestException {
        long expires = expiry(restore);
        if (walk.hasArchive() && expires > walk.expiresMillis()) {
            rounds.then(() -> begin(group, restore));
        } else {
            metadata.submit(group, new TierCommand.FinishRestore(target.ref(), restore.until(expires)));
        }
    }

    private long expiry(VersionRestore restore) {
        return LifecycleDay.REAL.after(metadata.idClock().millis(), restore.days());
    }

    /**
     * Prolongs the copy of an extent, and returns null if it needs no new one.
     *
     * @param checksCopy whether a copy that exists is read, so that an unreadable one is replaced
     */
    private @Nullable Wanted prolong(
            GroupId group, ExtentSlice remote, boolean encrypts, long expiresMillis, boolean checksCopy)
            throws ChunkException, RefusedException, RequestException {
        boolean needsNone = metadata.submit(group, new TierCommand.KeepCopy(remote.extent(), null, expiresMillis))
                        .count()
                > 0;
        ExtentId lost = needsNone && checksCopy ? unreadableCopy(group, remote) : null;
        return needsNone && lost == null ? null : new Wanted(remote, encrypts, lost);
    }

    private void fetch(GroupId group, PolicyLayout layout, Wanted wanted, long expiresMillis)
            throws ChunkException, JobException, RefusedException, RequestException {
        long length = wanted.length();
        VolumeKind kind = layout.policy().lastingKindFor(length);
        try (RunRewriter.Place place =
                rewrites.rewriter.place(layout, kind, _ -> true, BackgroundRoom.Work.GROWING, length)) {
            copy(group, wanted, place.volume(), expiresMillis);
        }
    }

    private void copy(GroupId group, Wanted wanted, Volume volume, long expiresMillis)
            throws ChunkException, RefusedException, RequestException {
        ExtentSlice remote = wanted.remote();
        long length = wanted.length();
        // With an unrelated id, a restore of the metadata does not take the copy for the place to which the bytes have
        // moved.
        ExtentSlice copy = new ExtentSlice(rewrites.copier.newId(), volume.id(), group, length, 0, length);
        ExtentCopier.Commit keep = () ->
                metadata.submit(group, new TierCommand.KeepCopy(remote.extent(), copy, expiresMillis, wanted.lost()))
                                .count()
                        > 0;
        if (wanted.encrypts()
                ? rewrites.copier.copy(remote, rewrites.rewriter.sealing(remote), volume, copy.extent(), keep)
                : rewrites.copier.copy(remote, volume, copy.extent(), keep)) {
            rewrites.restoredBytes.add(length);
        }
    }

    private @Nullable ExtentId unreadableCopy(GroupId group, ExtentSlice remote)
            throws ChunkException, RefusedException, RequestException {
        if (!(metadata.query(group, new TierQuery.GetCopy(remote)).runs().getFirst()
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
