package io.coffer.gateway.rewrap;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Bucket;
import io.coffer.common.metadata.BucketCommand;
import io.coffer.common.metadata.BucketQuery;
import io.coffer.common.metadata.Encryption;
import io.coffer.common.metadata.ObjectAttributes;
import io.coffer.common.metadata.Partition;
import io.coffer.common.metadata.PartitionRef;
import io.coffer.common.metadata.Payload;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.Seal;
import io.coffer.common.metadata.SealTable;
import io.coffer.common.metadata.SealedRow;
import io.coffer.common.metadata.VersionSelector;
import io.coffer.common.metadata.Versioning;
import io.coffer.common.metadata.WriteCondition;
import io.coffer.gateway.client.MetadataService;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A versioned bucket into which tests put seals, in each kind of row that can have one. Every run of content is one byte. */
final class SealedBucket {
    private static final AccountId OWNER = new AccountId("000123456789");
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final MemoryMetadata metadata;
    private final Bucket bucket;
    private final PartitionRef partition;
    private final Map<String, VersionId> markers = new HashMap<>();

    SealedBucket(MemoryMetadata metadata) {
        this.metadata = metadata;
        Partition only = new Partition(new PartitionId(1), "", "", GroupId.ONLY_BUCKETS, 1);
        bucket = metadata.given()
                .bucket(new Bucket(
                        new BucketId(1),
                        "sealed",
                        OWNER,
                        "us-east-1",
                        0,
                        Bucket.State.ACTIVE,
                        Versioning.ENABLED,
                        "",
                        List.of(only)));
        partition = MetadataService.ref(bucket, only);
    }

    void put(String key, Seal seal, Encryption encryption) {
        metadata.given().object(bucket, key, run(seal), ObjectAttributes.EMPTY.withEncryption(encryption));
    }

    /** Appends to an object of one run, which makes pieces of a chain of both. */
    void append(String key, Seal seal, Encryption encryption) {
        tell(new BucketCommand.AppendObject(
                partition,
                key,
                OWNER,
                TestGroup.ETAG,
                1,
                List.of(),
                false,
                ObjectAttributes.EMPTY.withEncryption(encryption),
                run(seal),
                WriteCondition.NONE,
                Versioning.ENABLED,
                1));
    }

    /** An unfinished upload with a part for each seal. */
    void upload(String key, Encryption encryption, Seal... seals) {
        UploadId upload = UploadId.create(System.currentTimeMillis(), new Random());
        tell(new BucketCommand.CreateUpload(
                partition, key, upload, OWNER, OWNER, ObjectAttributes.EMPTY.withEncryption(encryption), null, null));
        for (int i = 0; i < seals.length; i++) {
            tell(new BucketCommand.PutPart(partition, key, upload, i + 1, TestGroup.ETAG, 1, null, run(seals[i])));
        }
    }

    /** Covers an object with a delete marker, which moves it among the older versions, unless it is there already. */
    void cover(String key) {
        markers.computeIfAbsent(key, any -> delete(key, null).version());
    }

    /** Takes that marker away, if there is one, which moves the object back. */
    void uncover(String key) {
        VersionId marker = markers.remove(key);
        if (marker != null) {
            delete(key, new VersionSelector.Exact(marker));
        }
    }

    /** The rows of a table that have seals of any version of a key. */
    List<SealedRow> rows(UUID key, SealTable table) {
        return metadata.ask(
                        GroupId.ONLY_BUCKETS,
                        new BucketQuery.FindSeals(
                                key, Integer.MAX_VALUE, table, NOTHING, NOTHING, BucketQuery.MAX_PAGE))
                .rows();
    }

    List<Seal> seals(UUID key) {
        return Stream.of(SealTable.values())
                .flatMap(table -> rows(key, table).stream())
                .flatMap(row -> row.seals().stream())
                .toList();
    }

    private Reply.DeleteReply delete(String key, @Nullable VersionSelector version) {
        return tell(
                new BucketCommand.DeleteObject(partition, TestGroup.target(key, version), Versioning.ENABLED, OWNER));
    }

    private <R extends Reply> R tell(BucketCommand<R> command) {
        return metadata.tell(GroupId.ONLY_BUCKETS, command);
    }

    private static Payload.Inline run(Seal seal) {
        return new Payload.Inline(ByteBuffer.allocate(1), seal);
    }
}
