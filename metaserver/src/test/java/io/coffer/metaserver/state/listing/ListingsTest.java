package io.coffer.metaserver.state.listing;

import static io.coffer.metaserver.query.Refused.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery.ListObjects;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the cases that the random pages of {@link ListingSeededTest} do not reach. */
class ListingsTest {
    private static final PartitionRef PARTITION = TestGroup.PARTITION;
    private static final PartitionRef MIDDLE = new PartitionRef(TestGroup.BUCKET, new PartitionId(4), 2);

    @TempDir
    Path directory;

    private TestGroup group;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
        group.execute(TestValues.openPartition(
                MIDDLE.bucket(), new Partition(MIDDLE.partition(), "m", "t", new GroupId(1), MIDDLE.epoch())));
    }

    @AfterEach
    void close() {
        group.close();
    }

    private static ListObjects all(PartitionRef partition) {
        return TestValues.listObjects(partition, "", "", "", Query.MAX_PAGE);
    }

    private List<String> keys(ListObjects query) throws RefusedException {
        return group.ask(query).entries().stream()
                .map(entry -> switch (entry) {
                    case Entry.Item<ObjectVersion>(ObjectVersion value) -> value.key();
                    case Entry.CommonPrefix<ObjectVersion>(String prefix) -> prefix;
                })
                .toList();
    }

    @Test
    void anObjectIsShownWithItsStorageClassAlone() throws RefusedException {
        ObjectAttributes attributes = new ObjectAttributes(
                Map.of("x-amz-storage-class", "STANDARD_IA", "content-type", "text/plain"), Map.of("a", "b"));
        PutReply put = group.execute(new ObjectCommand.PutObject(
                PARTITION,
                "key",
                TestGroup.OWNER,
                TestGroup.ETAG,
                3,
                null,
                attributes,
                new Payload.Inline(ByteBuffer.wrap(new byte[3])),
                WriteCondition.NONE,
                Versioning.UNVERSIONED));
        assertThat(group.ask(all(PARTITION)))
                .isEqualTo(new ObjectsPage(
                        List.of(new Entry.Item<>(TestValues.objectVersion(
                                "key",
                                put.version(),
                                true,
                                true,
                                false,
                                TestGroup.OWNER,
                                TestGroup.ETAG,
                                3,
                                put.modifiedMillis(),
                                0,
                                null,
                                new ObjectAttributes(Map.of("x-amz-storage-class", "STANDARD_IA"), Map.of())))),
                        false,
                        "key"));
    }

    @Test
    void anEmptyPageHasNoLast() throws RefusedException {
        assertThat(group.ask(all(PARTITION))).isEqualTo(new ObjectsPage(List.of(), false, ""));
    }

    @Test
    void bucketsOfOneGroupDontMix() throws RefusedException {
        PartitionRef neighbour = new PartitionRef(new BucketId(8), new PartitionId(9), 1);
        group.execute(TestValues.openPartition(
                neighbour.bucket(), new Partition(neighbour.partition(), "", "", new GroupId(1), 1)));
        group.execute(TestGroup.put("here", ""));
        assertThat(keys(all(neighbour))).isEmpty();
        assertThat(keys(all(PARTITION))).containsExactly("here");
    }

    @Test
    void aPartitionShowsItsKeysAlone() throws RefusedException {
        for (String key : List.of("a", "l/z", "m", "n/1", "s", "t", "z")) {
            group.execute(TestGroup.put(key, ""));
            group.execute(createUpload(key, group.upload()));
        }
        assertThat(keys(all(MIDDLE))).containsExactly("m", "n/1", "s");
        assertThat(keys(TestValues.listObjects(MIDDLE, "", "/", "a", 10))).containsExactly("m", "n/", "s");
        assertThat(keys(TestValues.listObjects(MIDDLE, "a", "", "", 10))).isEmpty();
        assertThat(keys(TestValues.listObjects(MIDDLE, "", "", "t", 10))).isEmpty();
        assertThat(group.ask(TestValues.listObjects(MIDDLE, "", "", "", 3)).truncated())
                .isFalse();
        assertThat(group.ask(TestValues.listVersions(MIDDLE, "", "", "", null, 10))
                        .entries())
                .hasSize(3);
        assertThat(group.ask(TestValues.listVersions(MIDDLE, "", "", "a", VersionSelector.NULL, 10))
                        .entries())
                .hasSize(3);
        assertThat(group.ask(TestValues.listUploads(MIDDLE, "", "", "", null, 10))
                        .entries())
                .hasSize(3);
    }

    private static UploadCommand.CreateUpload createUpload(String key, UploadId upload) {
        return new UploadCommand.CreateUpload(
                PARTITION, key, upload, TestGroup.OWNER, TestGroup.OWNER, ObjectAttributes.EMPTY, null, null);
    }

    @Test
    void aKeyBehindADeleteMarkerIsNoObject() throws RefusedException {
        group.execute(TestGroup.put("a", "1", WriteCondition.NONE, Versioning.ENABLED));
        group.execute(TestGroup.put("b", "1", WriteCondition.NONE, Versioning.ENABLED));
        group.execute(TestGroup.delete("a", null, Versioning.ENABLED));
        assertThat(keys(all(PARTITION))).containsExactly("b");
        assertThat(group.ask(TestValues.listObjects(PARTITION, "", "", "", 1)).truncated())
                .isFalse();
    }

    @Test
    void uploadsOfAKeyAreInTheOrderOfTheirInitiation() throws RefusedException {
        UploadId second = new UploadId(group.nowMillis() + 1 << 16, 1);
        UploadId first = new UploadId(group.nowMillis() << 16 | 5, 2);
        UploadId third = new UploadId(group.nowMillis() + 1 << 16, -1);
        for (UploadId upload : List.of(third, second, first)) {
            group.execute(createUpload("k", upload));
        }
        List<Upload> uploads = group.ask(TestValues.listUploads(PARTITION, "", "", "", null, 10)).entries().stream()
                .map(entry -> ((Entry.Item<Upload>) entry).value())
                .toList();
        assertThat(uploads).extracting(Upload::id).containsExactly(first, second, third);
        assertThat(uploads.getFirst())
                .isEqualTo(new Upload(
                        "k",
                        first,
                        TestGroup.OWNER,
                        TestGroup.OWNER,
                        group.nowMillis(),
                        ObjectAttributes.EMPTY,
                        null,
                        null));
    }

    @Test
    void uploadsThatWereAbortedWithTheirPartitionStayAway() throws RefusedException {
        UploadId old = group.upload();
        group.execute(createUpload("a/1", old));
        group.execute(new PartitionCommand.ClosePartition(PARTITION.bucket(), PARTITION.partition()));
        assertRefused(Refusal.NO_SUCH_BUCKET, group, TestValues.listUploads(PARTITION, "", "", "", null, 10));
        group.execute(TestValues.reopenPartition(PARTITION.bucket(), PARTITION.partition()));
        group.execute(createUpload("b/1", group.upload()));
        assertThat(group.ask(TestValues.listUploads(PARTITION, "", "/", "", null, 1)))
                .isEqualTo(new UploadsPage(List.of(new Entry.CommonPrefix<>("b/")), false));
        assertRefused(Refusal.NO_SUCH_UPLOAD, group, new UploadQuery.GetUpload(PARTITION, "a/1", old));
    }

    @Test
    void limitsAreChecked() {
        for (int limit : new int[] {-1, Query.MAX_PAGE + 1}) {
            assertRefused(Refusal.INVALID_ARGUMENT, group, TestValues.listObjects(PARTITION, "", "", "", limit));
            assertRefused(Refusal.INVALID_ARGUMENT, group, TestValues.listVersions(PARTITION, "", "", "", null, limit));
            assertRefused(Refusal.INVALID_ARGUMENT, group, TestValues.listUploads(PARTITION, "", "", "", null, limit));
        }
    }

    @Test
    void staleMapsAreNoticed() throws RefusedException {
        PartitionRef otherEpoch = new PartitionRef(MIDDLE.bucket(), MIDDLE.partition(), 1);
        PartitionRef otherBucket = new PartitionRef(new BucketId(8), MIDDLE.partition(), MIDDLE.epoch());
        PartitionRef unknown = new PartitionRef(MIDDLE.bucket(), new PartitionId(99), 1);
        for (PartitionRef ref : List.of(otherEpoch, otherBucket, unknown)) {
            assertRefused(Refusal.WRONG_PARTITION, group, all(ref));
            assertRefused(Refusal.WRONG_PARTITION, group, TestValues.listVersions(ref, "", "", "", null, 1));
            assertRefused(Refusal.WRONG_PARTITION, group, TestValues.listUploads(ref, "", "", "", null, 1));
            assertRefused(Refusal.WRONG_PARTITION, group, new GetUsage(ref));
        }
        group.execute(new PartitionCommand.ClosePartition(MIDDLE.bucket(), MIDDLE.partition()));
        assertRefused(Refusal.NO_SUCH_BUCKET, group, all(MIDDLE));
    }
}
