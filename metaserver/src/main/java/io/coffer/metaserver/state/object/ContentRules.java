package io.coffer.metaserver.state.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.Forwards;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.state.content.Retired;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StandInQueue;
import io.coffer.metaserver.state.content.StoredAssembly;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.content.TierRows;
import io.coffer.metaserver.state.content.VolumeFences;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Tracks the content of versions and parts from commit to release.
 *
 * <p>Invariants: an extent's row counts the runs of versions, parts and retired content that lie in it. An inline row belongs to
 * one of those, and to as many more as its shares count. An assembly counts the live and retired versions that consist of it, and its parts live as long as it does.
 * A run that names a replaced, temporarily replicated extent is counted by the coded extent.
 */
public final class ContentRules {
    /** Reads one run beyond the limit, to detect content that exceeds it. */
    private static final ContentReader.Bounds ONE_TOO_MANY =
            new ContentReader.Bounds(StateLimits.MAX_RUNS + 1, Long.MAX_VALUE);

    private final GroupId self;

    public ContentRules(GroupId self) {
        this.self = self;
    }

    /** Makes the content of a new version. It runs after the version has its sequence, because both take numbers from the group's clock. */
    @FunctionalInterface
    interface Maker {
        Content make() throws RefusedException;
    }

    /**
     * Takes over a command's payload.
     *
     * @param size the size that the command declares
     * @param whole whether a version may share an assembled source as a whole
     */
    public Content take(PartitionScope scope, Payload payload, long size, boolean whole) throws RefusedException {
        Content content = switch (payload) {
            case Payload.Inline inline -> takeInline(scope, inline, size);
            case Payload.Extents extents -> takeExtents(scope, extents.slices());
            case Payload.Shared shared -> share(scope, shared, whole);
            case Payload.Assembled assembled ->
                throw new RefusedException(
                        Refusal.INVALID_ARGUMENT, "only a completion assembles " + assembled.upload());
        };
        if (ContentReader.length(scope.tx(), content) != size) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the payload doesn't have " + size + " bytes");
        }
        return content;
    }

    /** @param size the size of the plaintext; encrypted bytes are followed by their tags */
    private static Content takeInline(PartitionScope scope, Payload.Inline inline, long size) throws RefusedException {
        ByteBuffer bytes = inline.bytes();
        if (bytes.remaining() > StateLimits.MAX_INLINE_BYTES) {
            throw new RefusedException(Refusal.ENTITY_TOO_LARGE);
        }
        if (inline.seal().isNone()) {
            return bytes.hasRemaining()
                    ? new Content.Runs(List.of(putInline(scope, new DataRun.InlineRun(bytes))))
                    : Content.EMPTY;
        }
        SealFences.admit(scope.tx(), inline.seal());
        if (size < 1 || size > bytes.remaining()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the payload doesn't have " + size + " bytes");
        }
        return new Content.Runs(List.of(putInline(scope, new DataRun.InlineRun(bytes, 0, (int) size, inline.seal()))));
    }

    public static StoredRun putInline(PartitionScope scope, DataRun.InlineRun run) {
        long id = scope.stamp().tick();
        ByteBuffer bytes = run.bytes();
        scope.tx().put(ContentRows.INLINE, Keys.number(id), bytes);
        return new StoredRun.InlineRow(id, bytes.remaining(), run.offset(), run.size(), run.seal());
    }

    private Content takeExtents(PartitionScope scope, List<ExtentSlice> slices) throws RefusedException {
        checkRuns(slices.size());
        SealFences.admit(scope.tx(), slices);
        List<StoredRun> runs = new ArrayList<>(slices.size());
        for (ExtentSlice slice : slices) {
            requireYoung(scope.stamp(), slice.extent());
            VolumeFences.admit(scope.tx(), slice.volume());
            // A write that began before a fork names an ancestor.
            if (!slice.owner().equals(self) && !self.isForked()) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "a new extent belongs to another group");
            }
            byte[] row = ContentRows.extent(slice.extent());
            if (scope.tx().get(ContentRows.EXTENTS, row) != null) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + slice.extent() + " isn't new");
            }
            scope.tx().put(ContentRows.EXTENTS, row, new StoredExtent(slice.volume(), slice.extentLength(), 1, 0));
            StandInQueue.add(scope.tx(), slice, self);
            RewriteRows.countExtent(scope.tx(), scope.bucket(), slice);
            runs.add(new StoredRun.InExtent(slice));
        }
        return runs.isEmpty() ? Content.EMPTY : new Content.Runs(runs);
    }

    /** EXTENT_TOO_OLD for an extent that may be taken for an orphan soon, and so can't be committed. */
    public static void requireYoung(Stamp stamp, ExtentId extent) throws RefusedException {
        if (extent.birthMillis() < stamp.nowMillis() - StateLimits.COMMIT_LIMIT.toMillis()) {
            throw new RefusedException(Refusal.EXTENT_TOO_OLD, extent.toString());
        }
    }

    private static void checkRuns(int runs) throws RefusedException {
        if (runs > StateLimits.MAX_RUNS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "more than " + StateLimits.MAX_RUNS + " runs");
        }
    }

    /** The version whose bytes a payload shares. */
    static StoredVersion source(PartitionScope scope, Payload.Shared shared) throws RefusedException {
        if (shared.partition().isPast()) {
            return ObjectQueries.find(
                            scope.tx(), shared.partition(), shared.key(), new VersionSelector.Exact(shared.version()))
                    .version();
        }
        PartitionScope from = PartitionScope.enter(scope.tx(), scope.stamp(), shared.partition(), shared.key());
        StoredVersion source = new KeyVersions(from, shared.key()).find(new VersionSelector.Exact(shared.version()));
        if (source == null || source.deleteMarker()) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        return source;
    }

    private static Content share(PartitionScope scope, Payload.Shared shared, boolean whole) throws RefusedException {
        StoredVersion source = source(scope, shared);
        if (shared.offset() < 0 || shared.length() < 0 || shared.offset() > source.size() - shared.length()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the source has " + source.size() + " bytes");
        }
        return whole && shared.length() == source.size()
                ? share(scope, source.sharedContent())
                : shareRuns(scope, source.sharedContent(), shared.offset(), shared.length());
    }

    /** Adds a reference to the whole content. */
    public static Content share(PartitionScope scope, Content content) throws RefusedException {
        switch (content) {
            case Content.Assembly assembly -> countAssembly(scope.tx(), assembly.upload(), 1);
            case Content.Chain chain -> ChainRules.count(scope.tx(), chain, 1);
            case Content.Runs runs
            when sharesInline(scope, runs) ->
                runs.runs().forEach(run -> countShares(scope.tx(), (StoredRun.InlineRow) run, 1));
            case Content.Runs runs -> {
                return shareRuns(scope, runs, 0, runs.length());
            }
        }
        return content;
    }

    /** Elsewhere the bytes are copied. A recovery window would keep each copy, and a rollback must fit on full disks. */
    private static boolean sharesInline(PartitionScope scope, Content.Runs runs) {
        return scope.partition().settings().window().isOn()
                && Content.isInline(runs)
                && ClusterVersionRules.hasReached(scope.tx(), KnownVersions.RELEASE_0_5);
    }

    /** Changes the number of further references to an inline row, and deletes the row with its last reference. */
    private static void countShares(Transaction tx, StoredRun.InlineRow inline, int change) {
        byte[] row = ContentRows.inlineShares(inline.id());
        long shares = Objects.requireNonNullElse(tx.get(ContentRows.INLINE_SHARES, row), 0L) + change;
        if (shares < 0) {
            tx.delete(ContentRows.INLINE, Keys.number(inline.id()));
        } else if (shares == 0) {
            tx.delete(ContentRows.INLINE_SHARES, row);
        } else {
            tx.put(ContentRows.INLINE_SHARES, row, shares);
        }
    }

    private static Content.Runs shareRuns(PartitionScope scope, Content content, long offset, long length)
            throws RefusedException {
        List<DataRun> found = ContentReader.read(scope.tx(), content, offset, length, ONE_TOO_MANY);
        checkRuns(found.size());
        List<StoredRun> runs = new ArrayList<>(found.size());
        for (DataRun run : found) {
            runs.add(
                    switch (run) {
                        case DataRun.InlineRun inline -> putInline(scope, inline);
                        case DataRun.ExtentRun extent -> {
                            reference(scope.tx(), extent.slice());
                            yield new StoredRun.InExtent(extent.slice());
                        }
                    });
        }
        return new Content.Runs(runs);
    }

    /** Counts one more run in an extent that is in use. */
    public static void reference(Transaction tx, ExtentSlice slice) {
        ExtentId id = slice.extent();
        StoredExtent extent = requireExtent(tx, id);
        if (extent.references() == 0) {
            throw new InvariantViolation("extent " + id + " is being reclaimed and still used");
        }
        tx.put(ContentRows.EXTENTS, ContentRows.extent(id), extent.plusRun(slice, 1));
    }

    /** The row of an extent that something refers to. */
    public static StoredExtent requireExtent(Transaction tx, ExtentId id) {
        StoredExtent extent = tx.get(ContentRows.EXTENTS, ContentRows.extent(id));
        if (extent == null) {
            throw new InvariantViolation("extent " + id + " is used and unknown");
        }
        return extent;
    }

    /** Changes an assembly's reference count, and returns the new count. */
    public static long countAssembly(Transaction tx, UploadId upload, int change) {
        StoredAssembly assembly = ContentReader.assembly(tx, upload);
        long references = assembly.references() + change;
        tx.put(ContentRows.ASSEMBLIES, ContentRows.assembly(upload), assembly.withReferences(references));
        return references;
    }

    /** Gives up a removed version's content: inline bytes at once, since no reader comes back for them; the rest later. */
    public static void retire(PartitionScope scope, String key, StoredVersion version) {
        if (Content.isInline(version.content())) {
            releaseInline(scope.tx(), version.content());
            return;
        }
        retire(
                scope,
                version.sequence(),
                new Retired(scope.bucket(), key, version.content()),
                scope.stamp().nowMillis() + StateLimits.RETIRE_GRACE.toMillis());
    }

    /** Releases a part's content. Parts are never read before they are assembled. */
    public static void retirePart(PartitionScope scope, Content.Runs content) {
        if (Content.isInline(content)) {
            releaseInline(scope.tx(), content);
        } else {
            retire(
                    scope,
                    scope.stamp().tick(),
                    new Retired(null, "", content),
                    scope.stamp().nowMillis());
        }
    }

    private static void retire(PartitionScope scope, long id, Retired retired, long dueMillis) {
        retire(scope.tx(), id, retired, dueMillis);
    }

    /** Gives up content that other content with the same bytes has replaced. It stays for the downloads that are in progress. */
    public static void retireReplaced(Transaction tx, Stamp stamp, Content content) {
        retire(
                tx,
                stamp.tick(),
                new Retired(null, "", content, StoredExtent.marksReplaced(tx), 0),
                stamp.nowMillis() + StateLimits.RETIRE_GRACE.toMillis());
    }

    /** The same for content whose successor has another data key. A restore cannot use that one, so these bytes are kept like deleted ones. */
    public static void retireRekeyed(Transaction tx, Stamp stamp, Content content) {
        retire(
                tx,
                stamp.tick(),
                new Retired(null, "", content),
                stamp.nowMillis() + StateLimits.RETIRE_GRACE.toMillis());
    }

    private static void retire(Transaction tx, long wanted, Retired retired, long dueMillis) {
        // Replicas have the sequences of other groups, so the number may be taken.
        long id = wanted;
        while (tx.get(ContentRows.RETIRED, Keys.number(id)) != null) {
            id++;
        }
        tx.put(ContentRows.RETIRED, Keys.number(id), retired);
        ReclaimQueue.countReplaced(tx, retired, 1);
        ReclaimQueue.add(tx, new ReleaseTask.RetiredContent(id), dueMillis);
    }

    /** Gives up the content of a version that another group serves. Running downloads continue there, so it needs no grace. */
    public void discard(Transaction tx, Stamp stamp, Content content) {
        if (content instanceof Content.Runs runs) {
            release(tx, runs, false, stamp.nowMillis());
        } else {
            retire(tx, stamp.tick(), new Retired(null, "", content), stamp.nowMillis());
        }
    }

    private static void releaseInline(Transaction tx, Content content) {
        if (content instanceof Content.Runs(List<StoredRun> runs)) {
            for (StoredRun run : runs) {
                if (run instanceof StoredRun.InlineRow row) {
                    countShares(tx, row, -1);
                }
            }
        }
    }

    /**
     * Releases runs permanently. Extents without other references are queued for immediate deletion.
     *
     * @param haveMoved whether the runs have moved to other copies of their bytes
     */
    public void release(Transaction tx, Content.Runs content, boolean haveMoved, long nowMillis) {
        releaseInline(tx, content);
        for (StoredRun run : content.runs()) {
            if (run instanceof StoredRun.InExtent(ExtentSlice slice)) {
                release(tx, slice, haveMoved, nowMillis);
            }
        }
    }

    private void release(Transaction tx, ExtentSlice stored, boolean hasMoved, long nowMillis) {
        ExtentId id = Forwards.release(tx, stored);
        StoredExtent extent = requireExtent(tx, id);
        if (extent.references() != 1) {
            StoredExtent left = (hasMoved ? extent : extent.withDeletion(tx, nowMillis)).plusRun(stored, -1);
            tx.put(ContentRows.EXTENTS, ContentRows.extent(id), left);
            if (left.packedBy() != null && 2 * left.liveBytes() < left.length()) {
                RewriteRows.countChange(tx, left.packedBy());
            }
            return;
        }
        ReclaimQueue.add(tx, self, id, hasMoved ? extent.asReplaced(tx) : extent, nowMillis);
        if (extent.volume().isTier()) {
            TierRows.countExtent(tx, extent, -1, 1);
            RestoredCopies.drop(tx, id, nowMillis);
            PlaintextRows.releaseRemote(tx, id, extent);
            ExposedRows.releaseRemote(tx, id, extent);
        }
        if (stored.standsInFor() != null && id.equals(stored.extent())) {
            StandInQueue.remove(tx, id);
        }
    }
}
