package io.coffer.gateway.feature.rewrap;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.FindSeals;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealTable;
import io.coffer.common.metadata.encryption.SealedRow;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.store.metadata.MetadataService;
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
                .bucket(TestValues.bucket(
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
        execute(new ObjectCommand.AppendObject(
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
        execute(new UploadCommand.CreateUpload(
                partition, key, upload, OWNER, OWNER, ObjectAttributes.EMPTY.withEncryption(encryption), null, null));
        for (int i = 0; i < seals.length; i++) {
            execute(new UploadCommand.PutPart(partition, key, upload, i + 1, TestGroup.ETAG, 1, null, run(seals[i])));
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
        return metadata.map().bucketGroups().stream()
                .flatMap(group -> metadata
                        .ask(group, new FindSeals(key, Integer.MAX_VALUE, table, NOTHING, NOTHING, Query.MAX_PAGE))
                        .rows()
                        .stream())
                .toList();
    }

    List<Seal> seals(UUID key) {
        return Stream.of(SealTable.values())
                .flatMap(table -> rows(key, table).stream())
                .flatMap(row -> row.seals().stream())
                .toList();
    }

    private DeleteReply delete(String key, @Nullable VersionSelector version) {
        return execute(
                new ObjectCommand.DeleteObject(partition, TestGroup.target(key, version), Versioning.ENABLED, OWNER));
    }

    private <R extends Reply> R execute(BucketGroupCommand<R> command) {
        return metadata.execute(GroupId.ONLY_BUCKETS, command);
    }

    private static Payload.Inline run(Seal seal) {
        return new Payload.Inline(ByteBuffer.allocate(1), seal);
    }
}
