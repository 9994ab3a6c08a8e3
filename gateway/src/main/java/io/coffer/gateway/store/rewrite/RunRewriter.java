package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.OwnedTier;
import io.coffer.gateway.store.tier.TierLock;
import io.coffer.gateway.store.tier.TierObject;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes the stored bytes of runs into new extents or packs, and moves the runs there by compare-and-set. It needs no keys, because encrypted and
 * compressed bytes are copied as they are. The work may stop at any point, and several gateways may do the same. Thread-safe.
 */
final class RunRewriter {
    private static final Logger LOG = LoggerFactory.getLogger(RunRewriter.class);

    /** Enough to overlap the syncs and round trips, and few beside the requests of clients. */
    private static final int AT_A_TIME = 4;

    /** S3 takes 2 KiB of user metadata. */
    private static final int MAX_NOTED_KEY_CHARS = 1500;

    private final MetadataService metadata;
    private final ExtentCopier copier;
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

    /** Stored bytes, and the runs that lie in them. */
    private record Source(List<FoundRun> runs) {
        DataRun stored() {
            return runs.getFirst().stored();
        }

        int length() {
            return (int) stored().length();
        }

        boolean isLocked() {
            return runs.stream().anyMatch(FoundRun::isLocked);
        }

        /** The lock that a remote copy needs. */
        TierLock lock(long nowMillis) {
            return runs.stream()
                    .map(FoundRun::lock)
                    .filter(Objects::nonNull)
                    .map(lock -> TierLock.of(lock, nowMillis))
                    .reduce(TierLock.NONE, TierLock::and);
        }

        /** @param takesLocked whether the successor was found to be safe enough for the locked runs */
        List<RunReplacement> replacements(ExtentSlice successor, boolean takesLocked) {
            ByteBuffer fingerprint = RunReplacement.fingerprint(stored());
            return runs.stream()
                    .map(run ->
                            new RunReplacement(run.position(), fingerprint, successor, takesLocked && run.isLocked()))
                    .toList();
        }
    }

    @FunctionalInterface
    private interface Task {
        void run() throws JobException, RefusedException, RequestException;
    }

    RunRewriter(MetadataService metadata, ExtentCopier copier, Executor workers) {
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
        Batch batch = new Batch(target);
        batch.plan(sourcesOf(runs));
        return batch.run();
    }

    /**
     * Moves runs that lie in extents to a remote tier, and locks the remote objects of locked runs, also of those that are there already.
     *
     * @throws JobException if the tier fails
     */
    Result upload(Target target, OwnedTier tier, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        Batch batch = new Batch(target);
        batch.planUploads(tier, sourcesOf(runs));
        return batch.run();
    }

    /** Moves a run whose extent is lost to a new copy of another extent with the same bytes. */
    Result rescue(Target target, FoundRun run, ExtentSlice same)
            throws JobException, RefusedException, RequestException {
        Batch batch = new Batch(target);
        batch.writeAlone(new Source(List.of(run)), new DataRun.ExtentRun(same), any -> true);
        return batch.run();
    }

    /** The place from which a slice is copied: the slice itself, unless it is in a remote archive and has a readable restored copy. */
    ExtentSlice nearest(GroupId group, ExtentSlice slice) throws RefusedException, RequestException {
        if (copier.isInArchive(slice)
                && metadata.query(group, new TierQuery.GetCopy(slice)).runs().getFirst()
                        instanceof DataRun.ExtentRun(ExtentSlice copy)
                && !copy.volume().isTier()) {
            try {
                copier.check(copy);
                return copy;
            } catch (ChunkException e) {
                LOG.debug("the restored copy of extent {} cannot be read: {}", slice.extent(), e.getMessage());
            }
        }
        return slice;
    }

    private static Collection<Source> sourcesOf(List<FoundRun> runs) {
        Map<ByteBuffer, Source> sources = new LinkedHashMap<>();
        runs.forEach(run -> sources.computeIfAbsent(
                        RunReplacement.fingerprint(run.stored()), any -> new Source(new ArrayList<>()))
                .runs()
                .add(run));
        return sources.values();
    }

    /** The work of one call. */
    private final class Batch {
        private final Target target;
        private final PolicyLayout layout;
        private final Queue<Task> tasks = new ConcurrentLinkedQueue<>();
        private final Set<String> failed = new ConcurrentSkipListSet<>();
        private final List<FoundRun> kept = new ArrayList<>();
        private final LongAdder bytes = new LongAdder();
        private volatile String problem = "";
        private volatile @Nullable Exception failure;

        Batch(Target target) {
            this.target = target;
            this.layout = target.layout();
        }

        void plan(Collection<Source> sources) {
            List<RunReplacement> following = new ArrayList<>();
            List<Source> small = new ArrayList<>();
            for (Source source : sources) {
                ExtentSlice successor = source.runs().getFirst().successor();
                if (successor != null
                        && layout.fits(new DataRun.ExtentRun(successor))
                        && layout.isHealthy(successor)
                        && (!source.isLocked() || target.guard().allows(source.stored(), successor.volume()))) {
                    following.addAll(source.replacements(successor, true));
                } else if (source.length() < layout.packedBelow()
                        && (!source.isLocked() || target.guard().allowsAll(source.stored(), layout.packKind()))) {
                    small.add(source);
                } else {
                    planAlone(source);
                }
            }
            tasks.add(() -> follow(following));
            List<Integer> lengths = small.stream().map(Source::length).toList();
            for (int first = 0; first < small.size(); ) {
                PackLayout pack = PackLayout.of(
                        lengths.subList(first, lengths.size()),
                        layout.policy().large().readQuorum());
                List<Source> packed = small.subList(first, first + pack.starts().size());
                first += packed.size();
                if (saves(
                        layout.costOfPack(pack.length()),
                        packed.stream()
                                .mapToLong(source -> Math.min(cost(source), layout.costAlone(source.length())))
                                .sum())) {
                    tasks.add(() -> writePack(packed, pack));
                } else {
                    packed.forEach(this::planAlone);
                }
            }
        }

        void planUploads(OwnedTier tier, Collection<Source> sources) {
            List<RunReplacement> following = new ArrayList<>();
            for (Source source : sources) {
                ExtentSlice successor = source.runs().getFirst().successor();
                if (!(source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))) {
                    continue;
                }
                if (slice.volume().equals(tier.id())) {
                    tasks.add(() -> lock(tier, source, slice));
                } else if (successor == null || !successor.volume().equals(tier.id())) {
                    tasks.add(() -> upload(tier, source, slice));
                } else if (source.isLocked()) {
                    tasks.add(() -> {
                        if (lock(tier, source, successor)) {
                            follow(source.replacements(successor, true));
                        }
                    });
                } else {
                    following.addAll(source.replacements(successor, false));
                }
            }
            tasks.add(() -> follow(following));
        }

        /** Returns false if the remote has lost the object, which must not hold up other keys. */
        private boolean lock(OwnedTier tier, Source source, ExtentSlice remote) throws JobException, RequestException {
            try {
                tier.lock(TierObject.of(remote), source.lock(metadata.idClock().millis()));
                return true;
            } catch (RemoteException e) {
                if (!e.code().equals("NoSuchKey")) {
                    throw new JobException(String.valueOf(e.getMessage()));
                }
                source.runs().forEach(run -> failed.add(run.key()));
                problem = "'" + source.runs().getFirst().key() + "' could not be locked in the tier: " + e.getMessage();
                return false;
            }
        }

        private void upload(OwnedTier tier, Source source, ExtentSlice slice)
                throws JobException, RefusedException, RequestException {
            ExtentId id = copier.successor(slice);
            List<RunReplacement> replacements = source.replacements(successor(source, id, tier.id(), null), true);
            ExtentSlice from = nearest(target.partition().group(), slice);
            try {
                boolean taken = tier.store(
                        new TierObject(id, source.length()),
                        (position, into) -> copier.read(from, position, into),
                        notes(source.runs().getFirst()),
                        source.lock(metadata.idClock().millis()),
                        () -> commit(replacements));
                finish(taken, source.length(), replacements);
            } catch (ChunkException e) {
                fail(source, e);
            } catch (RemoteException e) {
                throw new JobException(String.valueOf(e.getMessage()));
            }
        }

        private Map<String, String> notes(FoundRun run) {
            String key = UriEncoding.path(run.key());
            return Map.of(
                    "coffer-bucket",
                    UriEncoding.path(target.bucket().qualifiedName()),
                    "coffer-key",
                    key.substring(0, Math.min(key.length(), MAX_NOTED_KEY_CHARS)),
                    "coffer-version",
                    run.version() == 0 ? "upload" : new VersionId(run.version()).toString());
        }

        private void planAlone(Source source) {
            if (!saves(layout.costAlone(source.length()), cost(source))) {
                return;
            }
            if (!source.isLocked()
                    || !target.guard()
                            .refusesAll(source.stored(), layout.policy().lastingKindFor(source.length()))) {
                tasks.add(() -> writeAlone(
                        source,
                        source.stored(),
                        volume -> isSafe(source, volume) && layout.takesAlone(source.stored(), volume)));
                return;
            }
            source.runs().stream().filter(FoundRun::isLocked).forEach(kept::add);
            List<FoundRun> others =
                    source.runs().stream().filter(run -> !run.isLocked()).toList();
            if (!others.isEmpty()) {
                planAlone(new Source(others));
            }
        }

        private boolean isSafe(Source source, Volume volume) {
            return !source.isLocked() || target.guard().allows(source.stored(), volume);
        }

        /** Each move must save a tenth, so that repacking ends. */
        private static boolean saves(long after, long before) {
            return after < before - before / 10;
        }

        /** The bytes of all disks that it takes to leave a source where it is; unlimited if it must move. */
        private long cost(Source source) {
            if (!(source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))
                    || !layout.fits(source.stored())
                    || layout.isLeaving(source.stored())) {
                return Long.MAX_VALUE;
            }
            return slice.packing() == null
                    ? layout.costAlone(source.length())
                    : layout.costOfPack(slice.lengthOnDisks())
                            * source.length()
                            / Math.max(1, source.runs().getFirst().packLiveBytes());
        }

        Result run() throws JobException, RefusedException, RequestException {
            try {
                CompletableFuture.allOf(Stream.generate(() -> CompletableFuture.runAsync(this::work, workers))
                                .limit(AT_A_TIME)
                                .toArray(CompletableFuture[]::new))
                        .join();
            } catch (RejectedExecutionException e) {
                throw new JobException("the gateway is stopping");
            }
            return switch (failure) {
                case JobException e -> throw e;
                case RefusedException e -> throw e;
                case RequestException e -> throw e;
                case null, default -> new Result(bytes.sum(), failed, problem, kept);
            };
        }

        private void work() {
            for (Task task = tasks.poll(); task != null && failure == null; task = tasks.poll()) {
                try {
                    task.run();
                    if (Thread.currentThread().isInterrupted()) {
                        throw new JobException("the gateway is stopping");
                    }
                } catch (JobException | RefusedException | RequestException e) {
                    failure = e;
                }
            }
        }

        /**
         * @param from has the source's bytes
         * @param isSafe selects the volumes that may hold its locked runs
         */
        private void writeAlone(Source source, DataRun from, Predicate<Volume> isSafe)
                throws JobException, RefusedException, RequestException {
            Volume volume = choose(
                    layout.policy().lastingKindFor(source.length()),
                    source.runs().stream().anyMatch(layout::takesRoom)
                            ? isSafe.and(layout::hasRoomBesideClients)
                            : isSafe);
            ExtentId id = source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                    ? copier.successor(slice)
                    : copier.newId();
            List<RunReplacement> replacements =
                    source.replacements(successor(source, id, volume.id(), null), isSafe.test(volume));
            try {
                boolean taken = switch (from) {
                    case DataRun.ExtentRun(ExtentSlice slice) ->
                        copier.copy(nearest(target.partition().group(), slice), volume, id, () -> commit(replacements));
                    case DataRun.InlineRun inline ->
                        copier.copy(inline.bytes(), volume, id, () -> commit(replacements));
                };
                finish(taken, source.length(), replacements);
            } catch (ChunkException e) {
                fail(source, e);
            }
        }

        private void writePack(List<Source> sources, PackLayout pack)
                throws JobException, RefusedException, RequestException {
            Volume volume = choose(
                    layout.packKind(),
                    one -> layout.takesPacks(one) && sources.stream().allMatch(source -> isSafe(source, one)));
            ExtentId id = PackIndex.asPack(copier.newId());
            ByteBuffer content = ByteBuffer.allocate(pack.length());
            List<PackIndex.Entry> entries = new ArrayList<>();
            // The first command moves one run of each entry, because the further runs can only follow that one.
            List<RunReplacement> replacements = new ArrayList<>();
            List<RunReplacement> further = new ArrayList<>();
            for (int i = 0; i < sources.size(); i++) {
                Source source = sources.get(i);
                int start = pack.starts().get(i);
                try {
                    long origin = read(source, content.slice(start, source.length()));
                    entries.add(new PackIndex.Entry(origin, start, source.length()));
                    List<RunReplacement> all = source.replacements(
                            successor(source, id, volume.id(), new Packing(pack.length(), start, origin)),
                            isSafe(source, volume));
                    replacements.add(all.getFirst());
                    further.addAll(all.subList(1, all.size()));
                } catch (ChunkException e) {
                    fail(source, e);
                }
            }
            replacements.addAll(further);
            content.duplicate().put(new PackIndex(entries).encode());
            try {
                boolean taken = !entries.isEmpty() && copier.copy(content, volume, id, () -> commit(replacements));
                finish(
                        taken,
                        entries.stream().mapToLong(PackIndex.Entry::length).sum(),
                        replacements);
            } catch (ChunkException e) {
                sources.forEach(source -> fail(source, e));
            }
        }

        /** Returns the origin of the bytes. */
        private long read(Source source, ByteBuffer into) throws ChunkException, RefusedException, RequestException {
            return switch (source.stored()) {
                case DataRun.ExtentRun(ExtentSlice slice) -> {
                    copier.read(nearest(target.partition().group(), slice), into);
                    yield slice.origin();
                }
                case DataRun.InlineRun inline -> {
                    into.put(inline.bytes().duplicate());
                    yield copier.newId().low();
                }
            };
        }

        private ExtentSlice successor(Source source, ExtentId id, VolumeId volume, @Nullable Packing packing) {
            return new ExtentSlice(
                    id,
                    volume,
                    target.partition().group(),
                    source.length(),
                    0,
                    source.length(),
                    Seal.NONE,
                    null,
                    0,
                    packing);
        }

        private Volume choose(VolumeKind kind, Predicate<Volume> isSuitable) throws JobException, RequestException {
            return copier.choose(kind, isSuitable.and(layout::hasRoom))
                    .orElseThrow(
                            () -> new JobException("no volume of " + kind + " has all its members and free space"));
        }

        /** The first command takes the new extent, and the other runs follow once that has succeeded. */
        private boolean commit(List<RunReplacement> replacements) throws RefusedException, RequestException {
            return submit(replacements, 0, true) > 0;
        }

        private void finish(boolean taken, long length, List<RunReplacement> replacements)
                throws RefusedException, RequestException {
            bytes.add(taken ? length : 0);
            follow(replacements.subList(
                    Math.min(replacements.size(), RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS), replacements.size()));
        }

        private void follow(List<RunReplacement> replacements) throws RefusedException, RequestException {
            for (int first = 0; first < replacements.size(); first += RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS) {
                submit(replacements, first, false);
            }
        }

        private long submit(List<RunReplacement> all, int first, boolean isNew)
                throws RefusedException, RequestException {
            List<RunReplacement> some =
                    all.subList(first, Math.min(all.size(), first + RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS));
            return metadata.submit(
                            target.partition().group(), new RewriteCommand.ReplaceRuns(target.ref(), isNew, some))
                    .count();
        }

        private void fail(Source source, ChunkException e) {
            source.runs().forEach(run -> failed.add(run.key()));
            problem = "'" + source.runs().getFirst().key() + "' could not be copied: " + e.getMessage();
            LOG.debug("bucket {}: {}", target.bucket().qualifiedName(), problem);
        }
    }
}
