package io.coffer.metaserver.state.reclaim;

import static io.coffer.metaserver.query.Refused.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.QueueReply;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.ReclaimQuery.DueExtents;
import io.coffer.common.metadata.reclaim.ReclaimQuery.FindUnreferenced;
import io.coffer.common.metadata.reclaim.UsedVolumesReply;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReclaimQueriesTest {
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

    private ExtentSlice put(String key) throws RefusedException {
        ExtentSlice extent = group.extent(100);
        group.execute(group.putExtents(key, Versioning.UNVERSIONED, extent));
        return extent;
    }

    private void delete(String key) throws RefusedException {
        group.execute(TestGroup.delete(key, null, Versioning.UNVERSIONED));
    }

    private List<ExtentSlice> due(long nowMillis, int limit) throws RefusedException {
        return group.ask(new DueExtents(nowMillis, limit)).extents();
    }

    private void release() throws RefusedException {
        group.execute(new ReclaimCommand.ReleaseParts(StateLimits.MAX_RELEASED));
    }

    @Test
    void anExtentIsUnreferencedBeforeItsCommitAndAfterItsReclaim() throws RefusedException {
        ExtentId never = group.extent(1).extent();
        ExtentId kept = put("kept").extent();
        ExtentId id = put("k").extent();
        List<ExtentId> all = List.of(never, kept, id);
        assertThat(unreferenced(all)).containsExactly(never);
        delete("k");
        assertThat(unreferenced(all)).containsExactly(never);
        group.pass(StateLimits.RETIRE_GRACE.toMillis());
        release();
        assertThat(due(group.nowMillis(), 10)).hasSize(1);
        assertThat(unreferenced(all)).containsExactly(never);
        group.execute(new ReclaimCommand.ForgetExtents(List.of(id)));
        assertThat(unreferenced(all)).containsExactly(never, id);
    }

    private List<ExtentId> unreferenced(List<ExtentId> extents) throws RefusedException {
        return group.ask(new FindUnreferenced(extents)).extents();
    }

    @Test
    void dueExtentsComeOldestFirst() throws RefusedException {
        ExtentSlice second = put("second");
        ExtentSlice first = put("first");
        long grace = StateLimits.RETIRE_GRACE.toMillis();
        delete("first");
        group.pass(10);
        delete("second");
        group.pass(grace - 10);
        release();
        group.pass(10);
        assertThat(due(Long.MAX_VALUE, 10)).containsExactly(first);
        release();
        long last = group.nowMillis();
        assertThat(due(last, 10)).containsExactly(first, second);
        assertThat(due(last - 1, 10)).containsExactly(first);
        assertThat(due(last - 11, 10)).isEmpty();
        assertThat(due(-1, 10)).isEmpty();
        assertThat(due(Long.MAX_VALUE, 1)).containsExactly(first);
        assertThat(due(Long.MAX_VALUE, 0)).isEmpty();
    }

    @Test
    void questionsAreBounded() {
        assertRefused(Refusal.INVALID_ARGUMENT, group, new DueExtents(0, -1));
        assertRefused(Refusal.INVALID_ARGUMENT, group, new DueExtents(0, StateLimits.MAX_EXTENTS + 1));
        List<ExtentId> many = Collections.nCopies(StateLimits.MAX_EXTENTS + 1, new ExtentId(1, 1));
        assertRefused(Refusal.INVALID_ARGUMENT, group, new FindUnreferenced(many));
    }

    @Test
    void usageCountsEverything() throws RefusedException {
        assertThat(group.usage()).isEqualTo(new UsageReply(0, 0, 0, 0, 0, 0, 0, 0L));
        group.execute(TestGroup.put("a", "12345", WriteCondition.NONE, Versioning.ENABLED));
        group.execute(TestGroup.put("a", "123", WriteCondition.NONE, Versioning.ENABLED));
        group.execute(TestGroup.put("b", "1", WriteCondition.NONE, Versioning.ENABLED));
        group.execute(TestGroup.delete("b", null, Versioning.ENABLED));
        UploadId upload = group.upload();
        group.execute(new UploadCommand.CreateUpload(
                TestGroup.PARTITION,
                "c",
                upload,
                TestGroup.OWNER,
                TestGroup.OWNER,
                ObjectAttributes.EMPTY,
                null,
                null));
        group.execute(new UploadCommand.PutPart(
                TestGroup.PARTITION,
                "c",
                upload,
                1,
                TestGroup.ETAG,
                10,
                null,
                new Payload.Inline(ByteBuffer.allocate(10))));
        assertThat(group.usage()).isEqualTo(new UsageReply(1, 3, 1, 1, 19, 0, 0, 10L));
    }

    @Test
    void usedVolumesAreFoundPageByPage() throws RefusedException {
        ExtentSlice first = put("a");
        group.pass(1);
        ExtentId last = group.extent(1).extent();
        VolumeId other = new VolumeId(77);
        group.execute(
                group.putExtents("b", Versioning.UNVERSIONED, new ExtentSlice(last, other, TestGroup.GROUP, 1, 0, 1)));
        List<VolumeId> sought = List.of(other, new VolumeId(78));

        try (Snapshot rows = group.snapshot()) {
            assertThat(ReclaimQueries.usedVolumes(rows, new ReclaimQuery.FindUsedVolumes(sought, null), 1))
                    .isEqualTo(new UsedVolumesReply(List.of(), first.extent()));
            assertThat(ReclaimQueries.usedVolumes(rows, new ReclaimQuery.FindUsedVolumes(sought, first.extent()), 2))
                    .isEqualTo(new UsedVolumesReply(List.of(other), null));
        }
    }

    @Test
    void aLongQueueIsMeasuredInPartsThatEndBetweenMilliseconds() throws RefusedException {
        put("a");
        put("b");
        put("c");
        group.execute(TestGroup.delete("a", null, Versioning.UNVERSIONED));
        group.execute(TestGroup.delete("b", null, Versioning.UNVERSIONED));
        group.releaseAll();
        group.execute(TestGroup.delete("c", null, Versioning.UNVERSIONED));
        group.releaseAll();
        group.releaseAll();

        try (Snapshot rows = group.snapshot()) {
            QueueReply part = ReclaimQueue.measure(rows, 0, 1);
            assertThat(part.bytes()).isEqualTo(200);
            assertThat(ReclaimQueue.measure(rows, part.untilMillis(), 1))
                    .isEqualTo(new QueueReply(group.nowMillis(), group.nowMillis(), 100));
        }
    }
}
