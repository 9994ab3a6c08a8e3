package io.coffer.metaserver.state.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimCommand.ForgetExtents;
import io.coffer.common.metadata.reclaim.ReclaimCommand.ReleaseParts;
import io.coffer.common.metadata.reclaim.ReleasedReply;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.QueueClock;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReclaimRows;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.state.content.Retired;
import io.coffer.metaserver.state.content.RewriteRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.content.StoredPiece;
import io.coffer.metaserver.state.content.TierRows;
import io.coffer.metaserver.state.content.VolumeFences;
import io.coffer.metaserver.state.object.ChainRules;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.TierRules;
import io.coffer.metaserver.state.recovery.HistoryExpiry;
import io.coffer.metaserver.state.upload.StoredUpload;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.state.upload.UploadRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Giving back what is no longer used, a bounded amount per command. */
public final class ReclaimRules {
    private final ContentRules contents;

    public ReclaimRules(ContentRules contents) {
        this.contents = contents;
    }

    public Reply apply(Transaction tx, Stamp stamp, ReclaimCommand<?> command) throws RefusedException {
        return switch (command) {
            case ReclaimCommand.ForgetExtents c -> forget(tx, stamp, c);
            case ReclaimCommand.PostponeExtents c ->
                dequeue(tx, stamp, c.extents(), (id, extent) -> ReclaimQueue.postpone(tx, id, extent));
            case ReclaimCommand.ProlongGrace c -> prolong(tx, stamp, c);
            case ReclaimCommand.ReleaseParts c -> release(tx, stamp, c);
            case ReclaimCommand.FenceVolumes c -> {
                c.volumes().forEach(volume -> VolumeFences.add(tx, volume));
                yield Reply.DONE;
            }
        };
    }

    /** The release stays queued for its former time, and is queued again then. The partition may be closed, because a download outlasts its bucket. */
    private static Reply prolong(Transaction tx, Stamp stamp, ReclaimCommand.ProlongGrace c) throws RefusedException {
        Retired retired = Retired.find(tx, Partitions.find(tx, c.partition()).bucket(), c.key(), c.sequence());
        if (retired != null) {
            long until = QueueClock.at(tx, stamp.nowMillis() + StateLimits.RETIRE_GRACE.toMillis());
            tx.put(ContentRows.RETIRED, Keys.number(c.sequence()), retired.keptUntil(until));
        }
        return Reply.DONE;
    }

    static Reply forget(Transaction tx, Stamp stamp, ForgetExtents c) throws RefusedException {
        return dequeue(tx, stamp, c.extents(), (id, extent) -> {
            tx.delete(ContentRows.EXTENTS, ContentRows.extent(id));
            RewriteRows.forget(tx, id);
            TierRows.countExtent(tx, extent, 0, -1);
            ReclaimQueue.remove(tx, id, extent);
        });
    }

    private static Reply dequeue(
            Transaction tx, Stamp stamp, List<ExtentId> extents, BiConsumer<ExtentId, StoredExtent> removal)
            throws RefusedException {
        if (extents.size() > StateLimits.MAX_EXTENTS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "more than " + StateLimits.MAX_EXTENTS + " extents");
        }
        for (ExtentId id : extents) {
            StoredExtent extent = tx.get(ContentRows.EXTENTS, ContentRows.extent(id));
            if (extent == null) {
                continue;
            }
            if (extent.references() > 0) {
                throw new RefusedException(Refusal.INVALID_ARGUMENT, "extent " + id + " is in use");
            }
            removal.accept(id, extent);
        }
        ReclaimQueue.moveExtents(tx, stamp.nowMillis());
        return Reply.DONE;
    }

    Reply release(Transaction tx, Stamp stamp, ReleaseParts c) {
        Round round = new Round(tx, stamp, Math.min(c.maxParts(), StateLimits.MAX_RELEASED));
        boolean more = ReclaimQueue.moveReleases(tx, stamp.nowMillis()) != null;
        while (more && round.left > 0) {
            // Tasks that these bring about are due now, and so in the next search.
            for (byte[] row : ReclaimQueue.releases(tx, stamp.nowMillis(), round.left)) {
                if (round.left > 0 && round.run(ReclaimRows.releaseTask(row))) {
                    tx.delete(ReclaimRows.DUE_RELEASES, row);
                }
            }
            more = ReclaimQueue.moveReleases(tx, stamp.nowMillis()) != null;
        }
        return new ReleasedReply(round.released, more);
    }

    /** The work of one command, within its budget. */
    private final class Round {
        private final Transaction tx;
        private final Stamp stamp;
        private int left;
        private int released;

        Round(Transaction tx, Stamp stamp, int left) {
            this.tx = tx;
            this.stamp = stamp;
            this.left = left;
        }

        /** Whether the task is finished. */
        boolean run(ReleaseTask task) {
            return switch (task) {
                case ReleaseTask.RetiredContent(long id) -> releaseRetired(id);
                case ReleaseTask.UploadParts(UploadId upload) -> releaseParts(upload);
                case ReleaseTask.ClientTokenRow(long high, long low) -> forgetToken(high, low);
                case ReleaseTask.RestoredCopy(ExtentId remote) -> {
                    RestoredCopies.expire(tx, remote, stamp.nowMillis());
                    done(1);
                    yield true;
                }
                case ReleaseTask.RestoreRow row -> {
                    TierRules.expire(tx, stamp, row);
                    done(1);
                    yield true;
                }
                case ReleaseTask.History history -> {
                    done(HistoryExpiry.run(tx, stamp, history, left));
                    yield true;
                }
                case ReleaseTask.ChainEnd(long chain, long end) -> releaseEnd(chain, end);
                case ReleaseTask.AssemblyParts(UploadId upload) -> releaseAssembly(upload);
                case ReleaseTask.PartitionUploads(PartitionId partition) -> abortUploads(partition);
            };
        }

        private void done(int cost) {
            left -= cost;
            released++;
        }

        private boolean releaseRetired(long id) {
            Retired retired = tx.get(ContentRows.RETIRED, Keys.number(id));
            if (retired == null) {
                throw new InvariantViolation("retired content " + id + " is missing");
            }
            long remaining = retired.keptUntilMillis() - QueueClock.at(tx, stamp.nowMillis());
            if (remaining > 0) {
                ReclaimQueue.add(tx, new ReleaseTask.RetiredContent(id), stamp.nowMillis() + remaining);
                left--;
                return true;
            }
            tx.delete(ContentRows.RETIRED, Keys.number(id));
            ReclaimQueue.countReplaced(tx, retired, -1);
            release(retired.content(), retired.replaced());
            return true;
        }

        private void release(Content content, boolean isReplaced) {
            switch (content) {
                case Content.Runs runs -> {
                    contents.release(tx, runs, isReplaced, stamp.nowMillis());
                    done(Math.max(1, runs.runs().size()));
                }
                case Content.Assembly(UploadId upload) -> {
                    if (ContentRules.countAssembly(tx, upload, -1) == 0) {
                        ReclaimQueue.add(tx, new ReleaseTask.AssemblyParts(upload), stamp.nowMillis());
                    }
                    done(1);
                }
                case Content.Chain chain -> {
                    ChainRules.count(tx, chain, -1);
                    if (ChainRules.unused(tx, chain.id(), chain.length()) != null) {
                        ReclaimQueue.add(tx, new ReleaseTask.ChainEnd(chain.id(), chain.length()), stamp.nowMillis());
                    }
                    done(1);
                }
            }
        }

        private boolean forgetToken(long high, long low) {
            tx.delete(ObjectRows.CLIENT_TOKENS, ObjectRows.clientToken(high, low));
            done(1);
            return true;
        }

        /** Work beyond the budget is queued as a new task, because the piece that names this task is gone. */
        private boolean releaseEnd(long chain, long end) {
            long last = end;
            StoredPiece piece = ChainRules.unused(tx, chain, last);
            while (piece != null) {
                if (left <= 0) {
                    ReclaimQueue.add(tx, new ReleaseTask.ChainEnd(chain, last), stamp.nowMillis());
                    return true;
                }
                tx.delete(ContentRows.PIECES, ContentRows.piece(chain, last));
                release(piece.content(), false);
                last = piece.offset();
                // This one is the last now. A search for pieces behind it would step over all that were deleted.
                piece = last > 0 ? ChainRules.unreferenced(tx, chain, last) : null;
            }
            return true;
        }

        private boolean releaseAssembly(UploadId upload) {
            if (!releaseParts(upload)) {
                return false;
            }
            tx.delete(ContentRows.ASSEMBLIES, ContentRows.assembly(upload));
            return true;
        }

        private boolean releaseParts(UploadId upload) {
            List<Integer> numbers = new ArrayList<>();
            List<Content.Runs> parts = new ArrayList<>();
            boolean finished;
            try (Rows<StoredPart> rows = tx.scanPrefix(ContentRows.PARTS, ContentRows.assembly(upload))) {
                for (int cost = 0; rows.valid() && cost < left; rows.next()) {
                    Content.Runs content = rows.value().content();
                    numbers.add(ContentRows.partNumber(rows.key()));
                    parts.add(content);
                    cost += Math.max(1, content.runs().size());
                }
                finished = !rows.valid();
            }
            for (int i = 0; i < numbers.size(); i++) {
                contents.release(tx, parts.get(i), false, stamp.nowMillis());
                tx.delete(ContentRows.PARTS, ContentRows.part(upload, numbers.get(i)));
                done(Math.max(1, parts.get(i).runs().size()));
            }
            return finished;
        }

        /** The uploads that a closed partition left, which a reopened one doesn't show any more. */
        private boolean abortUploads(PartitionId id) {
            StoredPartition stored = tx.get(BucketRows.PARTITIONS, Keys.partition(id));
            if (stored == null) {
                throw new InvariantViolation("partition " + id.value() + " is missing");
            }
            Partition range = stored.partition();
            byte[] from = Keys.escapedPrefix(stored.bucket(), Keys.utf8(range.startKey()));
            byte[] to = range.endKey().isEmpty()
                    ? Keys.successor(Keys.bucket(stored.bucket()))
                    : Keys.escapedPrefix(stored.bucket(), Keys.utf8(range.endKey()));
            List<byte[]> gone = new ArrayList<>();
            List<StoredUpload> uploads = new ArrayList<>();
            boolean finished;
            try (Rows<StoredUpload> rows = tx.scan(UploadRows.UPLOADS, from, to)) {
                for (; rows.valid() && gone.size() < left; rows.next()) {
                    StoredUpload upload = rows.value();
                    if (upload.sequence() < stored.uploadsAfter()) {
                        gone.add(rows.key());
                        uploads.add(upload);
                    }
                }
                finished = !rows.valid();
            }
            for (int i = 0; i < gone.size(); i++) {
                tx.delete(UploadRows.UPLOADS, gone.get(i));
                UploadRules.discardParts(tx, stamp, UploadRows.uploadId(gone.get(i)), uploads.get(i));
                done(1);
            }
            return finished;
        }
    }
}
