package io.coffer.metaserver.state.bucket;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.recovery.WindowState;
import io.coffer.common.metadata.rewrite.ConversionProgress;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RecoveryMessages;
import io.coffer.proto.metadata.RewriteMessages;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;

/** The tables and row keys of buckets, in the system group, and of their partitions, in bucket groups. See {@code docs/internals/formats/metadata-rows.md}. */
public final class BucketRows {
    public static final Table<StoredBucket> BUCKETS = Table.ofMessages(
            Family.BUCKETS, RowMessages.BucketRow.parser(), StoredBucket::toRow, StoredBucket::fromRow);

    /** By id, and by owner: the folded name. */
    public static final Table<String> BUCKET_INDEX = new Table<>(Family.BUCKETS, ScalarRows.TEXT);

    /** By bucket and kind. */
    public static final Table<BucketDocumentReply> BUCKET_DOCUMENTS = Table.ofMessages(
            Family.BUCKETS,
            RowMessages.BucketDocumentRow.parser(),
            document -> RowMessages.BucketDocumentRow.newBuilder()
                    .setRevision(document.revision())
                    .setContent(Messages.wrap(document.content()))
                    .build(),
            row -> new BucketDocumentReply(row.getRevision(), row.getContent().asReadOnlyByteBuffer()));

    public static final Table<StoredPurge> PURGES =
            Table.ofRecords(Family.BUCKETS, StoredPurge.class, RowMessages.PurgeRow.getDefaultInstance());

    public static final Table<StoredPartition> PARTITIONS = Table.ofMessages(
            Family.PARTITIONS, RowMessages.PartitionRow.parser(), StoredPartition::toRow, StoredPartition::fromRow);
    public static final Table<Usage> COUNTERS =
            Table.ofMessages(Family.COUNTERS, RowMessages.CountersRow.parser(), Usage::toRow, Usage::fromRow);

    /** By bucket: the progress of its last conversion. */
    public static final Table<ConversionProgress> CONVERSIONS = Table.ofRecords(
            Family.BUCKETS, ConversionProgress.class, RewriteMessages.ConversionProgress.getDefaultInstance());

    /** By {@link #window}. */
    public static final Table<WindowState> WINDOWS = Table.ofMessages(
            Family.BUCKETS, RecoveryMessages.WindowState.parser(), WindowState::toMessage, WindowState::fromMessage);

    private BucketRows() {}

    /** A row of {@link Family#BUCKETS}: all of them begin with {@link Keys#letter} w. */
    public static byte[] window(BucketId bucket) {
        return bucketRow('w', bucket);
    }

    /** A row of {@link Family#BUCKETS}: all of them begin with {@link Keys#letter} c. */
    public static byte[] conversion(BucketId bucket) {
        return bucketRow('c', bucket);
    }

    public static byte[] bucketByName(String foldedName) {
        return Keys.utf8("b" + foldedName);
    }

    public static byte[] bucketById(BucketId bucket) {
        return bucketRow('i', bucket);
    }

    /** A row of {@link Family#BUCKETS}: all of them begin with {@link Keys#letter} p. */
    public static byte[] purge(BucketId bucket) {
        return bucketRow('p', bucket);
    }

    /** The bucket of the row of a purge or a conversion. */
    public static BucketId bucketOfRow(byte[] row) {
        return new BucketId(ByteBuffer.wrap(row).getLong(1));
    }

    private static byte[] bucketRow(char letter, BucketId bucket) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put((byte) letter)
                .putLong(bucket.value())
                .array();
    }

    /** An index row; with an empty name, before all those of the account. */
    public static byte[] bucketOf(AccountId owner, String foldedName) {
        return Keys.utf8("o" + owner.value() + foldedName);
    }

    public static byte[] bucketDocument(BucketId bucket, DocumentKind kind) {
        return ByteBuffer.allocate(2 + Long.BYTES)
                .put((byte) 'd')
                .putLong(bucket.value())
                .put((byte) kind.toMessage().getNumber())
                .array();
    }
}
