package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.payload.DataSeal;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.tier.OwnedTier;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the stored bytes of runs into new extents or packs, and moves the runs there by compare-and-set. Encrypted and compressed bytes are
 * copied as they are. The plaintext of an earlier release is encrypted on its way to a volume or tier, so that it spreads no further.
 * The work may stop at any point, and several gateways may do the same. Thread-safe.
 */
final class RunRewriter {
    private static final Logger LOG = LoggerFactory.getLogger(RunRewriter.class);

    private final MetadataService metadata;
    private final ExtentCopier copier;
    private final ObjectWriter writer;
    private final KeyStore keys;
    private final Executor workers;

    /** A partition, and the layout that its bytes should have. */
    record Target(Bucket bucket, Partition partition, PolicyLayout layout, LockGuard guard) {
        PartitionRef ref() {
            return MetadataService.ref(bucket, partition);
        }
    }

    /**
     * @param failed the keys of the runs that could not be copied
     * @param problem the last reason for that; empty if none failed
     * @param kept the runs of locked versions that have stayed, because the layout would protect them less
     */
    record Result(long bytes, Set<String> failed, String problem, List<FoundRun> kept) {

        static final Result NOTHING = new Result(0, Set.of(), "", List.of());

        Result and(Result other) {
            Set<String> keys = new TreeSet<>(failed);
            keys.addAll(other.failed);
            return new Result(
                    bytes + other.bytes,
                    keys,
                    other.problem.isEmpty() ? problem : other.problem,
                    Stream.concat(kept.stream(), other.kept.stream()).toList());
        }

        long keptBytes() {
            return kept.stream().mapToLong(run -> run.stored().length()).sum();
        }
    }

    RunRewriter(MetadataService metadata, ExtentCopier copier, ObjectWriter writer, KeyStore keys, Executor workers) {
        this.keys = keys;
        this.writer = writer;
        this.metadata = metadata;
        this.copier = copier;
        this.workers = workers;
    }

    /**
     * Moves the runs that do not fit the layout, and those of the others whose move saves space.
     *
     * @throws JobException if no volume takes the bytes now
     */
    Result rewrite(Target target, List<FoundRun> runs) throws JobException, RefusedException, RequestException {
        RewriteBatch batch = new RewriteBatch(metadata, workers, target);
        new VolumeRewrite(this, copier, batch, false).plan(RunSource.of(runs));
        return batch.run();
    }

    /**
     * Moves plaintext and exposed runs in extents to newly encrypted copies. Runs that have another layout than the target's keep theirs if they can, because it may
     * protect them better.
     *
     * @throws JobException if no volume takes the bytes now
     */
    Result encrypt(Target target, List<FoundRun> runs) throws JobException, RefusedException, RequestException {
        Map<Boolean, List<FoundRun>> byFit = runs.stream()
                .collect(Collectors.partitioningBy(run -> target.layout().mayPack(run.stored())));
        RewriteBatch batch = new RewriteBatch(metadata, workers, target);
        new VolumeRewrite(this, copier, batch, true).plan(RunSource.of(byFit.getOrDefault(true, List.of())));
        Result fitting = batch.run();

        List<FoundRun> others = new ArrayList<>(byFit.getOrDefault(false, List.of()));
        others.addAll(fitting.kept());
        RewriteBatch inKind = new RewriteBatch(metadata, workers, target);
        new VolumeRewrite(this, copier, inKind, true).planInKind(RunSource.of(others));
        return new Result(fitting.bytes(), fitting.failed(), fitting.problem(), List.of()).and(inKind.run());
    }

    RunRekeying rekeying(ExtentSlice stored, FoundRun.Exposed exposed) throws ChunkException, RequestException {
        return RunRekeying.ofExtent(keys, copier, stored, exposed);
    }

    /** Whether the readers of an exposed run could use the copy of another run. After a restore, the metadata may name a copy that is gone. */
    boolean isReadable(FoundRun.Exposed exposed, ExtentSlice copy) {
        try {
            var _ = keys.inContext(exposed.context()).open(DataSeal.of(copy.seal()));
            copier.check(copy.stored());
            return true;
        } catch (ChunkException | GeneralSecurityException | RequestException e) {
            return false;
        }
    }

    RunSealing sealing(ExtentSlice plain) throws RequestException {
        return RunSealing.ofExtent(keys, plain);
    }

    /**
     * Moves runs that lie in extents to a remote tier, and locks the remote objects of locked runs, also of those that are there already.
     *
     * @throws JobException if the tier fails
     */
    Result upload(Target target, OwnedTier tier, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        RewriteBatch batch = new RewriteBatch(metadata, workers, target);
        Collection<RunSource> sources = RunSource.of(runs);
        new TierUpload(this, metadata, copier, batch, tier).plan(sources);
        return batch.run(TierUpload.atATime(sources));
    }

    /** Moves a run whose extent is lost to a new copy of another extent with the same bytes. */
    Result rescue(Target target, FoundRun run, ExtentSlice same)
            throws JobException, RefusedException, RequestException {
        RewriteBatch batch = new RewriteBatch(metadata, workers, target);
        new VolumeRewrite(this, copier, batch, false)
                .writeAlone(new RunSource(List.of(run)), new DataRun.ExtentRun(same), any -> true);
        return batch.run();
    }

    /** The work has to wait, because the free space is kept for clients. */
    static final class NoRoomException extends JobException {
        NoRoomException() {
            super(BackgroundRoom.WAITS);
        }
    }

    /** A volume with room for some bytes, which stays claimed until this is closed. */
    record Place(Volume volume, BackgroundRoom.Claim claim) implements AutoCloseable {
        @Override
        public void close() {
            claim.close();
        }
    }

    /** @throws JobException if the work has to wait for a volume or for room */
    Place place(
            PolicyLayout layout, VolumeKind kind, Predicate<Volume> isSuitable, BackgroundRoom.Work work, long bytes)
            throws JobException, RequestException {
        Optional<Volume> volume = copier.choose(kind, isSuitable.and(one -> layout.hasRoom(one, work)));
        if (volume.isEmpty()) {
            throw copier.choose(kind, isSuitable).isPresent()
                    ? new NoRoomException()
                    : new JobException("no volume of " + kind + " has all its members and free space");
        }
        try {
            return new Place(volume.get(), writer.claimRoom(layout.policy().name(), work, bytes));
        } catch (RequestException e) {
            if (e.error() == RequestError.INSUFFICIENT_STORAGE) {
                throw new NoRoomException();
            }
            throw e;
        }
    }

    /**
     * The place from which a slice is copied: the slice itself, unless it is in a remote archive and has a readable restored copy. The restored
     * copy of plaintext may be encrypted, and is longer then. A source that was found before the upgrade stays plaintext, and cannot use such a copy.
     */
    ExtentSlice nearest(GroupId group, RunSource source, ExtentSlice slice) throws RefusedException, RequestException {
        if (copier.isInArchive(slice)
                && metadata.query(group, new TierQuery.GetCopy(slice)).runs().getFirst()
                        instanceof DataRun.ExtentRun(ExtentSlice copy)
                && !copy.volume().isTier()
                && copy.extentLength() <= source.length()) {
            try {
                copier.check(copy);
                return copy;
            } catch (ChunkException e) {
                LOG.debug("the restored copy of extent {} cannot be read: {}", slice.extent(), e.getMessage());
            }
        }
        return slice;
    }
}
