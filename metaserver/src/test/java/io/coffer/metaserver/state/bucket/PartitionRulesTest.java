package io.coffer.metaserver.state.bucket;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@NullMarked
class PartitionRulesTest {
    private static final PartitionCommand.ClosePartition CLOSE =
            new PartitionCommand.ClosePartition(BUCKET, PARTITION.partition());
    private static final PartitionCommand.ReopenPartition REOPEN =
            TestValues.reopenPartition(BUCKET, PARTITION.partition());

    @TempDir
    Path directory;

    private TestGroup group;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
    }

    @AfterEach
    void close() {
        group.close();
    }

    @Test
    void openingAgainChangesNothingAndOtherwiseIsRefused() throws RefusedException {
        group.execute(TestGroup.openPartition("", ""));
        assertThat(TestGroup.refusal(() -> group.execute(TestGroup.openPartition("a", ""))))
                .isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(TestGroup.refusal(() -> group.execute(TestValues.openPartition(
                        BUCKET, new Partition(new PartitionId(77), "", "", new GroupId(2), 1)))))
                .isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(TestGroup.refusal(() -> group.execute(TestValues.openPartition(
                        new BucketId(99), new Partition(PARTITION.partition(), "", "", TestGroup.GROUP, 1)))))
                .isEqualTo(Refusal.INVALID_ARGUMENT);
    }

    private static PartitionSettings settings(Versioning versioning, long revision) {
        return new PartitionSettings(versioning, ObjectLock.OFF, revision);
    }

    private void apply(Versioning versioning, long revision) throws RefusedException {
        group.execute(
                new PartitionCommand.ApplySettings(BUCKET, PARTITION.partition(), settings(versioning, revision)));
    }

    private boolean putsNullVersion(Versioning told) throws RefusedException {
        return group.execute(TestGroup.put("k", "x", WriteCondition.NONE, told)).nullVersion();
    }

    @Test
    void whatAPartitionKnowsCountsMoreThanWhatACommandBelieves() throws RefusedException {
        assertThat(putsNullVersion(Versioning.ENABLED)).isFalse();
        assertThat(putsNullVersion(Versioning.UNVERSIONED)).isTrue();
        apply(Versioning.ENABLED, 4);
        assertThat(putsNullVersion(Versioning.UNVERSIONED)).isFalse();
        DeleteReply deleted = group.execute(TestGroup.delete("k", null, Versioning.UNVERSIONED));
        assertThat(deleted.deleteMarker()).isTrue();
        assertThat(deleted.nullVersion()).isFalse();
        apply(Versioning.SUSPENDED, 6);
        assertThat(putsNullVersion(Versioning.ENABLED)).isTrue();
        assertThat(group.execute(TestGroup.delete("k", null, Versioning.ENABLED))
                        .nullVersion())
                .isTrue();
        // Two by the command's belief, one by the partition's, and the marker in their midst; the null version was
        // taken again.
        assertThat(group.usage().versions() + group.usage().deleteMarkers()).isEqualTo(4);
    }

    @Test
    void settingsOnlyBecomeNewer() throws RefusedException {
        apply(Versioning.ENABLED, 4);
        apply(Versioning.SUSPENDED, 3);
        apply(Versioning.SUSPENDED, 4);
        assertThat(putsNullVersion(Versioning.SUSPENDED)).isFalse();
        group.execute(new PartitionCommand.OpenPartition(
                BUCKET,
                new Partition(PARTITION.partition(), "", "", TestGroup.GROUP, 1),
                settings(Versioning.SUSPENDED, 5)));
        assertThat(putsNullVersion(Versioning.ENABLED)).isTrue();
    }

    @Test
    void aClosedPartitionTakesSettingsForTheCaseThatItIsReopened() throws RefusedException {
        group.execute(CLOSE);
        apply(Versioning.ENABLED, 4);
        group.execute(REOPEN);
        group.restart();
        assertThat(putsNullVersion(Versioning.UNVERSIONED)).isFalse();
    }

    @Test
    void settingsOfNoPartitionAreRefused() {
        assertThat(TestGroup.refusal(() -> group.execute(new PartitionCommand.ApplySettings(
                        BUCKET, new PartitionId(77), settings(Versioning.ENABLED, 1)))))
                .isEqualTo(Refusal.WRONG_PARTITION);
        assertThat(TestGroup.refusal(() -> group.execute(new PartitionCommand.ApplySettings(
                        new BucketId(99), PARTITION.partition(), settings(Versioning.ENABLED, 1)))))
                .isEqualTo(Refusal.WRONG_PARTITION);
    }

    @Test
    void aClosedPartitionAnswersThatThereIsNoBucket() throws RefusedException {
        group.execute(CLOSE);
        group.execute(CLOSE);
        assertThat(TestGroup.refusal(() -> group.execute(TestGroup.put("k", "x"))))
                .isEqualTo(Refusal.NO_SUCH_BUCKET);
        assertThat(TestGroup.refusal(() -> group.get("k"))).isEqualTo(Refusal.NO_SUCH_BUCKET);
        assertThat(TestGroup.refusal(() -> group.execute(TestGroup.openPartition("", ""))))
                .as("a late opening")
                .isEqualTo(Refusal.NO_SUCH_BUCKET);
        group.execute(REOPEN);
        group.execute(REOPEN);
        group.execute(TestGroup.put("k", "x"));
    }

    @Test
    void onlyAnEmptyPartitionIsClosed() throws RefusedException {
        group.execute(TestGroup.put("k", "x"));
        assertThat(TestGroup.refusal(() -> group.execute(CLOSE))).isEqualTo(Refusal.BUCKET_NOT_EMPTY);
        group.execute(TestGroup.delete("k", null, Versioning.UNVERSIONED));
        VersionId marker =
                group.execute(TestGroup.delete("k", null, Versioning.ENABLED)).version();
        assertThat(TestGroup.refusal(() -> group.execute(CLOSE))).isEqualTo(Refusal.BUCKET_NOT_EMPTY);
        assertThat(marker).isNotNull();
        if (marker != null) {
            group.execute(TestGroup.delete(
                    "k", new io.coffer.common.metadata.object.VersionSelector.Exact(marker), Versioning.ENABLED));
        }
        group.execute(CLOSE);
    }

    @Test
    void closingWhatWasNeverOpenedIsDone() throws RefusedException {
        group.execute(new PartitionCommand.ClosePartition(BUCKET, new PartitionId(55)));
        assertThat(TestGroup.refusal(() -> group.execute(TestValues.reopenPartition(BUCKET, new PartitionId(55)))))
                .isEqualTo(Refusal.WRONG_PARTITION);
        assertThat(TestGroup.refusal(() ->
                        group.execute(new PartitionCommand.ClosePartition(new BucketId(99), PARTITION.partition()))))
                .isEqualTo(Refusal.INVALID_ARGUMENT);
    }

    private UploadId upload(String key, ExtentSlice extent) throws RefusedException {
        UploadId upload = group.upload();
        group.execute(new UploadCommand.CreateUpload(
                PARTITION, key, upload, TestGroup.OWNER, TestGroup.OWNER, ObjectAttributes.EMPTY, null, null));
        group.execute(new UploadCommand.PutPart(
                PARTITION,
                key,
                upload,
                1,
                TestGroup.ETAG,
                extent.length(),
                null,
                new Payload.Extents(List.of(extent))));
        return upload;
    }

    @Test
    void uploadsInProgressEndWithThePartition() throws RefusedException {
        ExtentSlice first = group.extent(10);
        ExtentSlice second = group.extent(20);
        UploadId gone = upload("k", first);
        group.execute(CLOSE);
        group.execute(REOPEN);
        UploadId later = upload("k", second);
        assertThat(group.usage()).isEqualTo(new UsageReply(0, 0, 0, 1, 20, 0, 0, 20L));
        assertThat(TestGroup.refusal(() -> group.ask(new UploadQuery.GetUpload(PARTITION, "k", gone))))
                .isEqualTo(Refusal.NO_SUCH_UPLOAD);
        assertThat(TestGroup.refusal(() -> group.execute(new UploadCommand.AbortUpload(PARTITION, "k", gone))))
                .isEqualTo(Refusal.NO_SUCH_UPLOAD);
        UploadsPage page = group.ask(TestValues.listUploads(PARTITION, "", "", "", null, 10));
        assertThat(page.entries()).hasSize(1);
        group.releaseAll();
        assertThat(group.due()).containsExactly(first);
        assertThat(group.ask(new UploadQuery.GetUpload(PARTITION, "k", later))
                        .upload()
                        .id())
                .isEqualTo(later);
        assertThat(group.usage()).isEqualTo(new UsageReply(0, 0, 0, 1, 20, 0, 0, 20L));
    }

    @Test
    void aDownloadGoesOnBehindTheEndOfItsBucket() throws RefusedException {
        ExtentSlice extent = group.extent(10);
        VersionId version = group.execute(group.putExtents("k", Versioning.UNVERSIONED, extent))
                .version();
        group.execute(TestGroup.delete("k", null, Versioning.UNVERSIONED));
        group.execute(CLOSE);
        assertThat(group.ask(new ObjectQuery.ReadRuns(PARTITION, "k", version, 0, 10))
                        .runs())
                .containsExactly(new DataRun.ExtentRun(extent));
    }
}
