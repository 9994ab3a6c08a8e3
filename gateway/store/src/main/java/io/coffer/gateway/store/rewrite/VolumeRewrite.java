package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.erasure.PackIndex;
import io.coffer.common.id.ExtentId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Packing;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.rewrite.RunRewriter.Target;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Plans which runs move to other volumes of the cluster, alone or in packs, and writes their bytes there. */
final class VolumeRewrite {
    private final RunRewriter rewriter;
    private final ExtentCopier copier;
    private final RewriteBatch batch;
    private final Target target;
    private final PolicyLayout layout;

    /** Whether the work frees no space, whatever the layouts are. */
    private final boolean savesNothing;

    VolumeRewrite(RunRewriter rewriter, ExtentCopier copier, RewriteBatch batch, boolean savesNothing) {
        this.savesNothing = savesNothing;
        this.rewriter = rewriter;
        this.copier = copier;
        this.batch = batch;
        this.target = batch.target();
        this.layout = target.layout();
    }

    void plan(Collection<RunSource> sources) {
        List<RunReplacement> following = new ArrayList<>();
        List<RunSource> small = new ArrayList<>();
        for (RunSource source : sources) {
            ExtentSlice successor = source.runs().getFirst().successor();
            if (successor != null && layout.fits(new DataRun.ExtentRun(successor)) && mayFollow(source, successor)) {
                following.addAll(source.replacements(successor, true));
            } else if (source.length() < layout.packedBelow()
                    && (!source.isLocked() || target.guard().allowsAll(source.stored(), layout.packKind()))) {
                small.add(source);
            } else {
                planAlone(source);
            }
        }
        batch.add(() -> batch.follow(following));
        List<Integer> lengths = small.stream().map(RunSource::length).toList();
        for (int first = 0; first < small.size(); ) {
            PackLayout pack = PackLayout.of(
                    lengths.subList(first, lengths.size()),
                    layout.policy().large().readQuorum());
            List<RunSource> packed = small.subList(first, first + pack.starts().size());
            first += packed.size();
            if (saves(
                    layout.costOfPack(pack.length()),
                    packed.stream()
                            .mapToLong(source -> Math.min(cost(source), layout.costAlone(source.length())))
                            .sum())) {
                batch.add(() -> writePack(packed, pack));
            } else {
                packed.forEach(this::planAlone);
            }
        }
    }

    /** Plans copies in volumes of the kind that each source lies in, or of the policy's kind if none of those is open. */
    void planInKind(Collection<RunSource> sources) {
        List<RunReplacement> following = new ArrayList<>();
        for (RunSource source : sources) {
            VolumeKind kind = layout.openKindOf(((DataRun.ExtentRun) source.stored()).slice())
                    .orElseGet(() -> layout.policy().lastingKindFor(source.length()));
            ExtentSlice successor = source.runs().getFirst().successor();
            if (successor != null
                    && layout.openKindOf(successor).equals(Optional.of(kind))
                    && mayFollow(source, successor)) {
                following.addAll(source.replacements(successor, true));
            } else {
                planAlone(source, kind, _ -> true);
            }
        }
        batch.add(() -> batch.follow(following));
    }

    /** Plaintext that is to be encrypted does not follow a copy that is not. */
    private boolean mayFollow(RunSource source, ExtentSlice successor) {
        FoundRun.Exposed exposed = source.exposed();
        return successor.extentLength() == source.length()
                && layout.isHealthy(successor)
                && (!source.isLocked() || target.guard().allows(source.stored(), successor.volume()))
                && (exposed == null || rewriter.isReadable(exposed, successor));
    }

    private void planAlone(RunSource source) {
        if (saves(layout.costAlone(source.length()), cost(source))) {
            planAlone(
                    source,
                    layout.policy().lastingKindFor(source.length()),
                    volume -> layout.takesAlone(source.stored(), volume));
        }
    }

    private void planAlone(RunSource source, VolumeKind kind, Predicate<Volume> isSuitable) {
        if (!source.isLocked() || !target.guard().refusesAll(source.stored(), kind)) {
            batch.add(
                    () -> writeAlone(source, source.stored(), kind, isSuitable.and(volume -> isSafe(source, volume))));
            return;
        }
        source.runs().stream().filter(FoundRun::isLocked).forEach(batch::keep);
        List<FoundRun> others =
                source.runs().stream().filter(run -> !run.isLocked()).toList();
        if (!others.isEmpty()) {
            planAlone(new RunSource(others), kind, isSuitable);
        }
    }

    private boolean isSafe(RunSource source, Volume volume) {
        return !source.isLocked() || target.guard().allows(source.stored(), volume);
    }

    /** Each move must save a tenth, so that repacking ends. */
    private static boolean saves(long after, long before) {
        return after < before - before / 10;
    }

    /** The bytes of all disks that it takes to leave a source where it is; unlimited if it must move. */
    private long cost(RunSource source) {
        if (!(source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))
                || savesNothing
                || source.encrypts()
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

    /**
     * @param from has the source's bytes
     * @param isSafe selects the volumes that may hold its locked runs
     */
    void writeAlone(RunSource source, DataRun from, Predicate<Volume> isSafe)
            throws JobException, RefusedException, RequestException {
        writeAlone(source, from, layout.policy().lastingKindFor(source.length()), isSafe);
    }

    private void writeAlone(RunSource source, DataRun from, VolumeKind kind, Predicate<Volume> isSafe)
            throws JobException, RefusedException, RequestException {
        try (RunRewriter.Place place = place(List.of(source), kind, isSafe, source.length())) {
            FoundRun.Exposed exposed = source.exposed();
            if (exposed == null) {
                writeAlone(source, from, place.volume(), isSafe.test(place.volume()));
            } else {
                rekeyAlone(source, exposed, place.volume(), isSafe.test(place.volume()));
            }
        }
    }

    /** The copy has a new origin, so that no restore takes it for the former bytes. */
    private void rekeyAlone(RunSource source, FoundRun.Exposed exposed, Volume volume, boolean isSafe)
            throws RefusedException, RequestException {
        ExtentSlice slice = ((DataRun.ExtentRun) source.stored()).slice();
        ExtentId id = copier.newId();
        try {
            RunRekeying rekeying = rewriter.rekeying(slice, exposed);
            List<RunReplacement> replacements = source.replacements(
                    batch.successor(source, id, volume.id(), null).withSeal(rekeying.seal()), isSafe);
            boolean taken = copier.copy(slice, rekeying, volume, id, () -> batch.commit(replacements));
            batch.finish(taken, source.length(), replacements);
        } catch (ChunkException e) {
            batch.fail(source, e);
        }
    }

    private void writeAlone(RunSource source, DataRun from, Volume volume, boolean isSafe)
            throws RefusedException, RequestException {
        ExtentId id = source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                ? copier.successor(slice)
                : copier.newId();
        List<RunReplacement> replacements = source.replacements(batch.successor(source, id, volume.id(), null), isSafe);
        try {
            boolean taken = switch (from) {
                case DataRun.ExtentRun(ExtentSlice slice) -> {
                    ExtentSlice nearest = rewriter.nearest(target.partition().group(), source, slice);
                    yield nearest.extentLength() == source.length()
                            ? copier.copy(nearest, volume, id, () -> batch.commit(replacements))
                            : copier.copy(
                                    nearest, rewriter.sealing(slice), volume, id, () -> batch.commit(replacements));
                }
                case DataRun.InlineRun inline ->
                    copier.copy(inline.bytes(), volume, id, () -> batch.commit(replacements));
            };
            batch.finish(taken, source.length(), replacements);
        } catch (ChunkException e) {
            batch.fail(source, e);
        }
    }

    private void writePack(List<RunSource> sources, PackLayout pack)
            throws JobException, RefusedException, RequestException {
        try (RunRewriter.Place place = place(
                sources,
                layout.packKind(),
                one -> layout.takesPacks(one) && sources.stream().allMatch(source -> isSafe(source, one)),
                pack.length())) {
            writePack(sources, pack, place.volume());
        }
    }

    private void writePack(List<RunSource> sources, PackLayout pack, Volume volume)
            throws RefusedException, RequestException {
        ExtentId id = PackIndex.asPack(copier.newId());
        ByteBuffer content = ByteBuffer.allocate(pack.length());
        List<PackIndex.Entry> entries = new ArrayList<>();
        // The first command moves one run of each entry, because the further runs can only follow that one.
        List<RunReplacement> replacements = new ArrayList<>();
        List<RunReplacement> further = new ArrayList<>();
        for (int i = 0; i < sources.size(); i++) {
            RunSource source = sources.get(i);
            int start = pack.starts().get(i);
            try {
                Copy copy = read(source, content.slice(start, source.length()));
                entries.add(new PackIndex.Entry(copy.origin(), start, source.length()));
                List<RunReplacement> all = source.replacements(
                        batch.successor(source, id, volume.id(), new Packing(pack.length(), start, copy.origin()))
                                .withSeal(copy.seal()),
                        isSafe(source, volume));
                replacements.add(all.getFirst());
                further.addAll(all.subList(1, all.size()));
            } catch (ChunkException e) {
                // A failed encryption must not be stored, because the next attempt has the same key and nonces.
                content.put(start, new byte[source.length()]);
                batch.fail(source, e);
            }
        }
        replacements.addAll(further);
        content.duplicate().put(new PackIndex(entries).encode());
        try {
            boolean taken = !entries.isEmpty() && copier.copy(content, volume, id, () -> batch.commit(replacements));
            batch.finish(
                    taken, entries.stream().mapToLong(PackIndex.Entry::length).sum(), replacements);
        } catch (ChunkException e) {
            sources.forEach(source -> batch.fail(source, e));
        }
    }

    /** @param seal none unless the bytes have a new data key */
    private record Copy(long origin, Seal seal) {}

    private Copy read(RunSource source, ByteBuffer into) throws ChunkException, RefusedException, RequestException {
        FoundRun.Exposed exposed = source.exposed();
        if (exposed == null) {
            return new Copy(readSame(source, into), Seal.NONE);
        }
        ExtentSlice slice = ((DataRun.ExtentRun) source.stored()).slice();
        RunRekeying rekeying = rewriter.rekeying(slice, exposed);
        copier.read(slice, rekeying, into);
        return new Copy(copier.newId().low(), rekeying.seal());
    }

    /** Returns the origin of the bytes. */
    private long readSame(RunSource source, ByteBuffer into) throws ChunkException, RefusedException, RequestException {
        return switch (source.stored()) {
            case DataRun.ExtentRun(ExtentSlice slice) -> {
                ExtentSlice nearest = rewriter.nearest(target.partition().group(), source, slice);
                if (nearest.extentLength() == source.length()) {
                    copier.read(nearest, into);
                } else {
                    copier.read(nearest, rewriter.sealing(slice), into);
                }
                yield slice.origin();
            }
            case DataRun.InlineRun inline -> {
                into.put(inline.bytes().duplicate());
                yield copier.newId().low();
            }
        };
    }

    private RunRewriter.Place place(List<RunSource> sources, VolumeKind kind, Predicate<Volume> isSuitable, long bytes)
            throws JobException, RequestException {
        if (sources.stream().anyMatch(source -> source.exposed() != null)) {
            return rewriter.place(layout, kind, isSuitable, BackgroundRoom.Work.REKEYING, bytes);
        }
        boolean grows = savesNothing
                || sources.stream()
                        .flatMap(source -> source.runs().stream())
                        .anyMatch(run -> layout.takesRoom(run, kind.scheme()));
        return rewriter.place(
                layout, kind, isSuitable, grows ? BackgroundRoom.Work.GROWING : BackgroundRoom.Work.SAVING, bytes);
    }
}
