package io.coffer.metaserver.state.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.PlaintextCommand;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.PlaintextWalk;
import io.coffer.common.metadata.rewrite.PlaintextWalks;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StoredRun;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Applies the {@link PlaintextCommand}s and answers the {@link PlaintextQuery}s. {@link PlaintextRows} has the invariants. */
public final class PlaintextRules {
    /** The walks that one command drops, or one query searches for a problem. */
    private static final int MAX_WALKS = 1000;

    private PlaintextRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, PlaintextCommand<?> command) throws RefusedException {
        switch (command) {
            case PlaintextCommand.EncryptInline c -> {
                requireBatch(c.runs());
                return RewriteRules.encryptInline(PartitionScope.forUpkeep(tx, stamp, c.partition()), c.runs());
            }
            case PlaintextCommand.ConfirmEncryption c -> {
                requireBatch(c.rows());
                PartitionScope scope = PartitionScope.forUpkeep(tx, stamp, c.partition());
                for (ByteBuffer row :
                        PlaintextRows.isTracked(tx) || ExposedRows.isTracked(tx) ? c.rows() : List.<ByteBuffer>of()) {
                    confirm(scope, RunPosition.decodeIn(scope, row));
                }
            }
            case PlaintextCommand.AdvancePlaintextWalk c -> {
                return new PlaintextWalks(advance(tx, stamp, c), false, 0);
            }
            case PlaintextCommand.DropPlaintextWalks(BucketId bucket) -> drop(tx, stamp, bucket);
            case PlaintextCommand.BeginReencryption c -> begin(tx, stamp, c);
        }
        return Reply.DONE;
    }

    private static void begin(Transaction tx, Stamp stamp, PlaintextCommand.BeginReencryption c) {
        if (ExposedRows.renewalMillis(tx) == c.renewalMillis()) {
            return;
        }
        c.renewed().forEach(first -> SealFences.expose(tx, first));
        ExposedRows.begin(tx, stamp, c.renewalMillis());
        for (StoredPartition stored : partitions(tx)) {
            if (Usage.of(tx, stored.partition().id()).rows() > 0) {
                PlaintextRows.enqueue(tx, stamp, stored.bucket(), "");
            }
        }
    }

    private static void requireBatch(List<?> positions) throws RefusedException {
        if (positions.size() > PlaintextCommand.MAX_POSITIONS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, positions.size() + " positions");
        }
    }

    private static void confirm(PartitionScope scope, RunPosition at) {
        if (!(at.section() == RunPosition.Section.UPLOADS
                ? confirmUpload(scope.tx(), at)
                : confirmVersion(scope.tx(), at))) {
            PlaintextRows.enqueue(scope.tx(), scope.stamp(), scope.bucket(), at.key());
        }
    }

    /** An upload never gets an encryption, because a part that began before the upgrade may still arrive. Its completion queues its key. */
    private static boolean confirmUpload(Transaction tx, RunPosition at) {
        Content parts = new Content.Assembly(UploadRows.uploadId(at.rowKey()));
        return tx.get(UploadRows.UPLOADS, at.rowKey()) == null
                || ((!PlaintextRows.isTracked(tx) || areRemote(tx, PlaintextRows.plaintext(tx, parts)))
                        && areRemote(tx, ExposedRows.exposed(tx, parts)));
    }

    /** Returns false if the key needs another walk. A version that has left its row may be in a section that this walk omits. */
    private static boolean confirmVersion(Transaction tx, RunPosition at) {
        StoredVersion version = tx.get(at.versions(), at.rowKey());
        if (version == null) {
            return false;
        }
        boolean isRenewed = areRemote(tx, ExposedRows.exposed(tx, version.content()));
        if (!version.mayHavePlaintext() || !PlaintextRows.isTracked(tx)) {
            return isRenewed;
        }
        List<StoredRun> left = PlaintextRows.plaintext(tx, version.content());
        if (left.isEmpty()) {
            tx.put(
                    at.versions(),
                    at.rowKey(),
                    version.withAttributes(version.attributes().withEncryption(Encryption.STORE_KEY)));
        }
        return areRemote(tx, left) && isRenewed;
    }

    /** Counts the runs that lie in remote tiers, and returns whether all do. */
    private static boolean areRemote(Transaction tx, List<StoredRun> runs) {
        boolean all = true;
        for (StoredRun run : runs) {
            if (run instanceof StoredRun.InExtent(ExtentSlice slice)
                    && slice.volume().isTier()) {
                if (run.seal().isNone()) {
                    PlaintextRows.noteRemote(tx, slice);
                } else {
                    ExposedRows.noteRemote(tx, slice);
                }
            } else {
                all = false;
            }
        }
        return all;
    }

    private static List<PlaintextWalk> advance(Transaction tx, Stamp stamp, PlaintextCommand.AdvancePlaintextWalk c) {
        PlaintextWalk before = tx.get(PlaintextRows.WALKS, PlaintextRows.walk(c.bucket(), c.key()));
        if (before == null || before.sequence() != c.sequence()) {
            return List.of();
        }
        if (c.ends() && !before.again()) {
            PlaintextRows.finish(tx, stamp, before);
            return List.of();
        }
        PlaintextWalk after = new PlaintextWalk(
                c.bucket(),
                c.key(),
                stamp.tick(),
                c.ends() ? ByteBuffer.allocate(0) : c.position(),
                c.ends() ? 0 : c.scannedBytes(),
                before.again() && !c.ends(),
                c.problem());
        PlaintextRows.put(tx, after);
        return List.of(after);
    }

    /** The check reads all partitions, so it also serves the following buckets. After a split, the other group has its own copy of the walks. */
    private static void drop(Transaction tx, Stamp stamp, BucketId bucket) {
        byte[] first = PlaintextRows.walk(bucket, "");
        if (walks(tx, first, first, 1).isEmpty()) {
            return;
        }
        Set<BucketId> occupied = occupiedBuckets(tx);
        for (PlaintextWalk walk : walks(tx, PlaintextRows.walks(), first, MAX_WALKS)) {
            if (!occupied.contains(walk.bucket())) {
                PlaintextRows.finish(tx, stamp, walk);
            }
        }
    }

    /** The buckets of which this group has versions or uploads. */
    private static Set<BucketId> occupiedBuckets(Reader reader) {
        return partitions(reader).stream()
                .filter(stored -> Usage.of(reader, stored.partition().id()).rows() > 0)
                .map(StoredPartition::bucket)
                .collect(Collectors.toSet());
    }

    public static Reply answer(Reader reader, PlaintextQuery<?> query) throws RefusedException {
        return switch (query) {
            case PlaintextQuery.FindPlaintext q -> RunWalk.plaintext(reader, q);
            case PlaintextQuery.ListPlaintextWalks(PlaintextWalk after, int limit) ->
                new PlaintextWalks(
                        walks(
                                reader,
                                PlaintextRows.walks(),
                                after == null
                                        ? PlaintextRows.walks()
                                        : Keys.after(PlaintextRows.walk(after.bucket(), after.key())),
                                Math.min(limit, Query.MAX_PAGE)),
                        !PlaintextRows.isTracked(reader) && !ClusterVersionRules.isOfEarlierRelease(reader),
                        ExposedRows.renewalMillis(reader));
            case PlaintextQuery.GetEncryptionProgress() -> progress(reader);
            case PlaintextQuery.GetReencryptionProgress() -> reencryption(reader);
        };
    }

    private static EncryptionProgress progress(Reader reader) {
        PlaintextRows.Summary summary = PlaintextRows.summary(reader);
        if (summary == null) {
            // A group is raised some seconds after the cluster.
            return ClusterVersionRules.isOfEarlierRelease(reader)
                    ? EncryptionProgress.of(EncryptionProgress.State.RUNNING)
                    : EncryptionProgress.NOT_NEEDED;
        }
        Walked walked = walked(reader);
        // After the conversion, the walks and their problems may be those of exposed runs.
        boolean isOver = summary.finishedMillis() != 0 && ExposedRows.isTracked(reader);
        return new EncryptionProgress(
                summary.finishedMillis() == 0 ? EncryptionProgress.State.RUNNING : EncryptionProgress.State.DONE,
                summary.finishedMillis(),
                isOver ? walked.total() : walked.done(),
                walked.total(),
                summary.inTiers(),
                isOver ? "" : walked.problem());
    }

    private static ReencryptionProgress reencryption(Reader reader) {
        ExposedRows.Summary summary = ExposedRows.summary(reader);
        if (summary == null) {
            return ReencryptionProgress.NOT_ASKED;
        }
        Walked walked = walked(reader);
        return new ReencryptionProgress(
                summary.renewalMillis(),
                summary.finishedMillis(),
                walked.done(),
                walked.total(),
                summary.tierBytes(),
                walked.problem());
    }

    private record Walked(long done, long total, String problem) {}

    private static Walked walked(Reader reader) {
        long total = 0;
        long left = 0;
        for (StoredPartition stored : partitions(reader)) {
            long bytes = Usage.of(reader, stored.partition().id()).quantity().bytes();
            PlaintextWalk walk = reader.get(PlaintextRows.WALKS, PlaintextRows.walk(stored.bucket(), ""));
            total += bytes;
            left += walk == null ? 0 : Math.max(0, bytes - walk.scannedBytes());
        }
        List<PlaintextWalk> walks = walks(reader, PlaintextRows.walks(), PlaintextRows.walks(), MAX_WALKS);
        return new Walked(
                total - left,
                total,
                walks.stream()
                        .map(PlaintextWalk::problem)
                        .filter(problem -> !problem.isEmpty())
                        .findFirst()
                        .orElse(""));
    }

    private static List<StoredPartition> partitions(Reader reader) {
        return reader.all(BucketRows.PARTITIONS, new byte[0]).stream()
                .filter(stored -> !stored.gone())
                .toList();
    }

    private static List<PlaintextWalk> walks(Reader reader, byte[] prefix, byte[] from, int limit) {
        List<PlaintextWalk> found = new ArrayList<>();
        try (Rows<PlaintextWalk> rows = reader.scan(PlaintextRows.WALKS, from, Keys.successor(prefix))) {
            for (; rows.valid() && found.size() < limit; rows.next()) {
                found.add(rows.value());
            }
        }
        return found;
    }
}
