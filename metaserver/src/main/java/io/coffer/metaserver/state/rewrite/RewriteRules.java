package io.coffer.metaserver.state.rewrite;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.content.VolumeFences;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.LockRules;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.StoredUpload;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Applies the {@link RewriteCommand}s. Nothing of a version or part changes except the place of its bytes, and the seal of a run that is encrypted anew. */
public final class RewriteRules {
    private final PartitionScope scope;
    private final Transaction tx;
    private final boolean isNew;
    private final RunMoves moves;
    private final PrivateContent privateContent;

    private RewriteRules(PartitionScope scope, boolean isNew) {
        this.scope = scope;
        this.tx = scope.tx();
        this.isNew = isNew;
        this.moves = new RunMoves(tx, scope.stamp());
        this.privateContent = new PrivateContent(scope);
    }

    public static Reply apply(Transaction tx, Stamp stamp, RewriteCommand<?> command) throws RefusedException {
        switch (command) {
            case RewriteCommand.ReplaceRuns c -> {
                return replace(PartitionScope.forUpkeep(tx, stamp, c.partition()), c);
            }
            case RewriteCommand.QueueRevisit c -> Revisits.queue(tx, stamp, c.bucket(), c.key());
            case RewriteCommand.FinishRevisit(Revisit revisit) -> {
                byte[] row = RewriteRows.revisit(revisit.bucket(), revisit.key());
                if (Objects.equals(tx.get(RewriteRows.REVISITS, row), revisit.sequence())) {
                    tx.delete(RewriteRows.REVISITS, row);
                }
            }
        }
        return Reply.DONE;
    }

    public static Reply revisits(Reader reader, ListRevisits q) {
        Revisit after = q.after();
        byte[] from =
                after == null ? RewriteRows.revisits() : Keys.after(RewriteRows.revisit(after.bucket(), after.key()));
        List<Revisit> found = new ArrayList<>();
        try (Rows<Long> rows = reader.scan(RewriteRows.REVISITS, from, Keys.successor(RewriteRows.revisits()))) {
            for (; rows.valid() && found.size() < Math.min(q.limit(), Query.MAX_PAGE); rows.next()) {
                found.add(RewriteRows.revisitOf(rows.key(), rows.value()));
            }
        }
        return new RevisitsReply(found);
    }

    private static Reply replace(PartitionScope scope, RewriteCommand.ReplaceRuns c) throws RefusedException {
        if (c.replacements().size() > RewriteCommand.ReplaceRuns.MAX_REPLACEMENTS) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, c.replacements().size() + " replacements");
        }
        if (c.partition().convertedMillis()
                != scope.partition().settings().policyChange().millis()) {
            throw new RefusedException(Refusal.SOURCE_CHANGED, "the bucket has another policy");
        }
        RewriteRules rules = new RewriteRules(scope, c.isNew());
        for (RunReplacement replacement : c.replacements()) {
            rules.admit(replacement.successor());
            if (replacement.rekeys()) {
                SealFences.admit(scope.tx(), replacement.successor().seal());
            }
        }
        for (RunReplacement replacement : c.replacements()) {
            rules.replace(replacement);
        }
        return new CountReply(rules.moves.finish());
    }

    private void admit(ExtentSlice successor) throws RefusedException {
        GroupId self = scope.partition().partition().group();
        // A forked group has inherited successors that name an ancestor.
        if (!successor.owner().equals(self) && (isNew || !self.isForked())) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "extent " + successor.extent() + " belongs to another group");
        }
        if (isNew) {
            if (tx.get(ContentRows.EXTENTS, ContentRows.extent(successor.extent())) != null) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + successor.extent() + " isn't new");
            }
            ContentRules.requireYoung(scope.stamp(), successor.extent());
            VolumeFences.admit(tx, successor.volume());
        }
    }

    /** Applies {@link PlaintextCommand.EncryptInline}. The bytes stay in the metadata, so no lock hinders it. */
    static Reply encryptInline(PartitionScope scope, List<PlaintextCommand.SealedInline> runs) throws RefusedException {
        RewriteRules rules = new RewriteRules(scope, false);
        for (PlaintextCommand.SealedInline inline : runs) {
            SealFences.admit(scope.tx(), inline.seal());
            rules.change(
                    RunPosition.decodeIn(scope, inline.position()),
                    new Change(inline.fingerprint(), _ -> true, (run, _) -> rules.seal(run, inline)));
        }
        return new CountReply(rules.moves.finish());
    }

    private StoredRun seal(StoredRun run, PlaintextCommand.SealedInline inline) throws RefusedException {
        if (!(run instanceof StoredRun.InlineRow row)
                || !(row.seal().isNone() ? inline.seal().wrapper() != null : mayRekey(row.seal(), inline.seal()))
                || inline.sealed().remaining()
                        != (row.seal().isNone() ? SealedLayout.sealedLength(row.size()) : row.rowSize())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "not the encrypted form of an inline run");
        }
        moves.release(run);
        return ContentRules.putInline(
                scope, new DataRun.InlineRun(inline.sealed(), row.offset(), row.size(), inline.seal()));
    }

    /** Only an exposed run gets another data key, and it keeps its master key. */
    private boolean mayRekey(Seal before, Seal after) {
        Seal.Wrapper former = before.wrapper();
        Seal.Wrapper next = after.wrapper();
        return ExposedRows.isTracked(tx)
                && ExposedRows.isExposed(tx, before)
                && next != null
                && (former == null || former.key().equals(next.key()));
    }

    private void replace(RunReplacement replacement) throws RefusedException {
        RunPosition at = RunPosition.decodeIn(scope, replacement.position());
        Change change = new Change(
                replacement.fingerprint(),
                attributes -> mayMove(attributes, replacement),
                (run, stored) -> replacement.rekeys()
                        ? rekey(run, stored, replacement)
                        : move(at.key(), run, stored, replacement.successor()));
        boolean moved = (isNew || RunMoves.inUse(tx, replacement.successor()) != null) && change(at, change);
        if (!moved) {
            Revisits.noteMove(scope, at.key(), at.key());
        }
    }

    /** The sender may not know yet that a version has left the class of a remote tier, or has been locked. */
    private boolean mayMove(ObjectAttributes attributes, RunReplacement replacement) {
        VolumeId to = replacement.successor().volume();
        return (!to.isTier() || ClassMark.of(attributes).id() == to.value())
                && (replacement.takesLocked() || !isLocked(attributes));
    }

    private @Nullable StoredRun rekey(StoredRun run, DataRun stored, RunReplacement replacement)
            throws RefusedException {
        ExtentSlice successor = replacement.successor();
        if (!run.seal().equals(replacement.formerSeal())) {
            return null;
        }
        // A restore takes equal origins for equal bytes.
        if (!(stored instanceof DataRun.ExtentRun(ExtentSlice before))
                || !mayRekey(run.seal(), successor.seal())
                || successor.extentLength() != before.extentLength()
                || successor.origin() == before.origin()
                || successor.volume().isTier()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "extent " + successor.extent() + " is no copy under a new data key");
        }
        if (!isNew && !successor.equals(RewriteRows.rekeyed(tx, before))) {
            return null;
        }
        if (isNew && ContentRules.requireExtent(tx, before.extent()).references() > 1) {
            RewriteRows.putRekeyed(tx, before, successor);
        }
        if (successor.packing() == null) {
            RewriteRows.countExtent(tx, scope.bucket(), successor);
        }
        return moves.rekey(run, successor, scope.bucket());
    }

    private @Nullable StoredRun move(String key, StoredRun run, DataRun stored, ExtentSlice successor)
            throws RefusedException {
        boolean encrypts = run instanceof StoredRun.InExtent(ExtentSlice slice)
                && slice.seal().isNone()
                && successor.extentLength() == slice.encryptedLength()
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6);
        if ((successor.extentLength() != stored.length() && !encrypts)
                || (stored instanceof DataRun.ExtentRun(ExtentSlice before) && before.origin() != successor.origin())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + successor.extent() + " has other bytes");
        }
        if (stored instanceof DataRun.ExtentRun(ExtentSlice before)) {
            // A backup that already knows the successor finds it only by this row.
            if (!isNew && !successor.equals(RewriteRows.successor(tx, before))) {
                return null;
            }
            if (isNew && ContentRules.requireExtent(tx, before.extent()).references() > 1) {
                RewriteRows.putSuccessor(tx, before, successor);
            }
            // The search for plaintext leaves the runs in tiers behind.
            if (before.volume().isTier() && run.seal().isNone()) {
                if (!encrypts && !successor.volume().isTier()) {
                    PlaintextRows.reopen(tx);
                }
                PlaintextRows.queue(tx, scope.stamp(), scope.bucket(), key);
            } else if (before.volume().isTier() && ExposedRows.isTracked(tx) && ExposedRows.isExposed(tx, run.seal())) {
                PlaintextRows.enqueue(tx, scope.stamp(), scope.bucket(), key);
            }
        }
        if (successor.packing() == null) {
            RewriteRows.countExtent(tx, scope.bucket(), successor);
        }
        return moves.move(run, successor, scope.bucket());
    }

    /**
     * A change of one run.
     *
     * @param fingerprint identifies the stored bytes that the run must still refer to
     * @param isAllowed is asked about the attributes of the run's version or upload
     */
    private record Change(ByteBuffer fingerprint, Predicate<ObjectAttributes> isAllowed, Successor successor) {}

    @FunctionalInterface
    private interface Successor {
        /** Returns the run that takes the place of this one; null if it stays. */
        @Nullable
        StoredRun of(StoredRun run, DataRun stored) throws RefusedException;
    }

    private boolean change(RunPosition at, Change change) throws RefusedException {
        return at.section() == RunPosition.Section.UPLOADS ? replaceInUpload(at, change) : replaceInVersion(at, change);
    }

    private boolean replaceInUpload(RunPosition at, Change change) throws RefusedException {
        // The parts of an upload that was completed may be shared.
        StoredUpload upload = tx.get(UploadRows.UPLOADS, at.rowKey());
        return upload != null
                && change.isAllowed().test(upload.attributes())
                && replaceInPart(ContentRows.part(UploadRows.uploadId(at.rowKey()), at.part()), at.offset(), change);
    }

    private boolean replaceInVersion(RunPosition at, Change change) throws RefusedException {
        StoredVersion version = tx.get(at.versions(), at.rowKey());
        return version != null
                && change.isAllowed().test(version.attributes())
                && at.offset() >= 0
                && at.offset() < version.size()
                && replaceIn(
                        version.content(),
                        at.offset(),
                        at.key(),
                        other -> isPlacedAlike(other.attributes(), version.attributes()),
                        change,
                        content -> tx.put(at.versions(), at.rowKey(), version.withContent(content)));
    }

    private boolean isLocked(ObjectAttributes attributes) {
        return LockRules.onBytes(
                        tx, scope.partition(), attributes.lock(), scope.stamp().lockMillis())
                != null;
    }

    private boolean isPlacedAlike(ObjectAttributes one, ObjectAttributes other) {
        return ClassMark.of(one).equals(ClassMark.of(other)) && isLocked(one) == isLocked(other);
    }

    /**
     * @param movesAlong selects the versions of the key that may share the move
     * @param store puts other content into the row that has this one
     */
    private boolean replaceIn(
            Content content,
            long offset,
            String key,
            Predicate<StoredVersion> movesAlong,
            Change change,
            Consumer<Content> store)
            throws RefusedException {
        switch (content) {
            case Content.Runs runs -> {
                return replaceInRuns(runs, offset, change, store::accept);
            }
            case Content.Assembly shared -> {
                Content.Assembly own = privateContent.of(shared, key);
                store.accept(own);
                PartLayout.Placed part =
                        ContentReader.assembly(tx, own.upload()).layout().at(offset);
                return replaceInPart(ContentRows.part(own.upload(), part.number()), offset - part.offset(), change);
            }
            case Content.Chain shared -> {
                long chain = privateContent.of(shared, key, movesAlong).id();
                byte[] row;
                StoredPiece piece;
                try (Rows<StoredPiece> rows = tx.scan(
                        ContentRows.PIECES, ContentRows.piece(chain, offset + 1), Keys.successor(Keys.number(chain)))) {
                    row = rows.key();
                    piece = rows.value();
                }
                return replaceIn(
                        piece.content(),
                        offset - piece.offset(),
                        key,
                        movesAlong,
                        change,
                        now -> tx.put(ContentRows.PIECES, row, piece.withContent(now)));
            }
        }
    }

    private boolean replaceInPart(byte[] row, long offset, Change change) throws RefusedException {
        StoredPart part = tx.get(ContentRows.PARTS, row);
        return part != null
                && replaceInRuns(
                        part.content(), offset, change, now -> tx.put(ContentRows.PARTS, row, part.withContent(now)));
    }

    private boolean replaceInRuns(Content.Runs content, long offset, Change change, Consumer<Content.Runs> store)
            throws RefusedException {
        List<StoredRun> runs = new ArrayList<>(content.runs());
        int index = 0;
        for (long start = 0; index < runs.size() && start != offset; index++) {
            start += runs.get(index).length();
        }
        DataRun stored = index == runs.size() ? null : RunMoves.stored(tx, runs.get(index));
        if (stored == null || !RunReplacement.fingerprint(stored).equals(change.fingerprint())) {
            return false;
        }
        StoredRun successor = change.successor().of(runs.get(index), stored);
        if (successor == null) {
            return false;
        }
        runs.set(index, successor);
        store.accept(new Content.Runs(runs));
        return true;
    }
}
