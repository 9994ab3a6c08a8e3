package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.common.metadata.rewrite.RewriteCommand;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentReader;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.RewriteRows;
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
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Applies the {@link RewriteCommand}s. Nothing of a version or part changes except the place of its bytes. */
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

    private void replace(RunReplacement replacement) throws RefusedException {
        RunPosition at = RunPosition.decode(replacement.position());
        if (!Keys.startsWith(at.rowKey(), at.inSection(Keys.bucket(scope.bucket())))) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a position in another bucket");
        }
        scope.checkKey(at.key());
        boolean moved = (isNew || RunMoves.inUse(tx, replacement.successor()) != null)
                && (at.section() == RunPosition.Section.UPLOADS
                        ? replaceInUpload(at, replacement)
                        : replaceInVersion(at, replacement));
        if (!moved) {
            Revisits.noteMove(scope, at.key(), at.key());
        }
    }

    private boolean replaceInUpload(RunPosition at, RunReplacement replacement) throws RefusedException {
        // The parts of an upload that was completed may be shared.
        StoredUpload upload = tx.get(UploadRows.UPLOADS, at.rowKey());
        return upload != null
                && mayMove(upload.attributes(), replacement)
                && replaceInPart(
                        ContentRows.part(UploadRows.uploadId(at.rowKey()), at.part()), at.offset(), replacement);
    }

    private boolean replaceInVersion(RunPosition at, RunReplacement replacement) throws RefusedException {
        StoredVersion version = tx.get(at.versions(), at.rowKey());
        return version != null
                && mayMove(version.attributes(), replacement)
                && at.offset() >= 0
                && at.offset() < version.size()
                && replaceIn(
                        version.content(),
                        at.offset(),
                        at.key(),
                        other -> isPlacedAlike(other.attributes(), version.attributes()),
                        replacement,
                        content -> tx.put(at.versions(), at.rowKey(), version.withContent(content)));
    }

    /** The sender may not know yet that a version has left the class of a remote tier, or has been locked. */
    private boolean mayMove(ObjectAttributes attributes, RunReplacement replacement) {
        VolumeId to = replacement.successor().volume();
        return (!to.isTier() || ClassMark.of(attributes).id() == to.value())
                && (replacement.takesLocked() || !isLocked(attributes));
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
            RunReplacement replacement,
            Consumer<Content> store)
            throws RefusedException {
        switch (content) {
            case Content.Runs runs -> {
                return replaceInRuns(runs, offset, replacement, store::accept);
            }
            case Content.Assembly shared -> {
                Content.Assembly own = privateContent.of(shared, key);
                store.accept(own);
                PartLayout.Placed part =
                        ContentReader.assembly(tx, own.upload()).layout().at(offset);
                return replaceInPart(
                        ContentRows.part(own.upload(), part.number()), offset - part.offset(), replacement);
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
                        replacement,
                        now -> tx.put(ContentRows.PIECES, row, piece.withContent(now)));
            }
        }
    }

    private boolean replaceInPart(byte[] row, long offset, RunReplacement replacement) throws RefusedException {
        StoredPart part = tx.get(ContentRows.PARTS, row);
        return part != null
                && replaceInRuns(
                        part.content(),
                        offset,
                        replacement,
                        now -> tx.put(ContentRows.PARTS, row, part.withContent(now)));
    }

    private boolean replaceInRuns(
            Content.Runs content, long offset, RunReplacement replacement, Consumer<Content.Runs> store)
            throws RefusedException {
        List<StoredRun> runs = new ArrayList<>(content.runs());
        int index = 0;
        for (long start = 0; index < runs.size() && start != offset; index++) {
            start += runs.get(index).length();
        }
        DataRun stored = index == runs.size() ? null : RunMoves.stored(tx, runs.get(index));
        if (stored == null || !RunReplacement.fingerprint(stored).equals(replacement.fingerprint())) {
            return false;
        }
        ExtentSlice successor = replacement.successor();
        if (successor.extentLength() != stored.length()
                || (stored instanceof DataRun.ExtentRun(ExtentSlice before) && before.origin() != successor.origin())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + successor.extent() + " has other bytes");
        }
        if (stored instanceof DataRun.ExtentRun(ExtentSlice before)) {
            // A backup that already knows the successor finds it only by this row.
            if (!isNew && !successor.equals(RewriteRows.successor(tx, before))) {
                return false;
            }
            if (isNew && ContentRules.requireExtent(tx, before.extent()).references() > 1) {
                RewriteRows.putSuccessor(tx, before, successor);
            }
        }
        if (successor.packing() == null) {
            RewriteRows.countExtent(tx, scope.bucket(), successor);
        }
        runs.set(index, moves.move(runs.get(index), successor, scope.bucket()));
        store.accept(new Content.Runs(runs));
        return true;
    }
}
