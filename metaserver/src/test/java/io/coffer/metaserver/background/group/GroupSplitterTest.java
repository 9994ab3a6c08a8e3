package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class GroupSplitterTest extends SplitterFixture {
    @BeforeEach
    void beginUpgraded() {
        upgrade();
    }

    @Test
    void anIdleGroupIsRarelyAskedButAnOrderIsSeenAtOnce() throws Exception {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        GroupSplitter splitter = splitter(Runnable::run);
        metadata.forgetCalls();

        runFor(splitter, Duration.ofMinutes(1));
        assertThat(metadata.calls(SplitQuery.GetSplitState.class)).hasSizeBetween(4, 6);

        orderCut(bucket);
        while (splitter.run() == Step.Progress.MORE) {}
        assertThat(metadata.bucket("photos").partitions()).hasSize(2);
    }

    @Test
    void eachSideRemembersItsOwnRows() throws Exception {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        Partition whole = bucket.partitions().getFirst();
        for (String key : List.of("a", "b", "c", "z")) {
            metadata.execute(
                    whole.group(),
                    new ObjectCommand.PutObject(
                            SplitClients.ref(bucket, whole),
                            key,
                            TestGroup.OWNER,
                            TestGroup.ETAG,
                            0,
                            null,
                            ObjectAttributes.EMPTY,
                            new Payload.Inline(ByteBuffer.allocate(0)),
                            WriteCondition.NONE,
                            Versioning.UNVERSIONED));
        }
        orderCut(bucket);

        runFor(splitter(Runnable::run), Duration.ofSeconds(2));

        assertThat(metadata.bucket("photos").partitions())
                .extracting(half -> metadata.ask(half.group(), new SplitQuery.GetSplitState())
                        .history()
                        .rowsKept())
                .containsExactly(3L, 1L);
    }

    @Test
    void theWaitAfterAnUndoneSplitGrows() throws Exception {
        orderCut(metadata.given().bucket("photos", TestGroup.OWNER));
        opensForks = false;

        runFor(splitter(Runnable::run), Duration.ofMinutes(10));

        assertThat(metadata.calls(SplitCommand.ForkGroup.class)).hasSize(5);
    }

    @Test
    void aSplitThatTheSystemGroupKeepsRefusingIsUndone() throws Exception {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        orderCut(bucket);
        metadata.intercept(Interceptor.before(_ -> time.advance(GroupSplit.PATIENCE))
                .andThen(Interceptor.failing(new RefusedException(Refusal.NO_SPACE)))
                .when(call -> call.message() instanceof LayoutCommand.FinishSplit));

        runFor(splitter(Runnable::run), Duration.ofSeconds(2));

        assertThat(metadata.ask(GroupId.SYSTEM, new GetSplitStatus(new GroupId(GroupId.FIRST_FORKED))))
                .isEqualTo(SplitStatus.CANCELLED);
        assertThat(metadata.ask(bucket.partitions().getFirst().group(), new SplitQuery.GetSplitState())
                        .fork())
                .isNull();
    }

    @Test
    void aGroupThatHangsDoesNotDelayTheSplitOfAnother() throws Exception {
        Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        hanging = bucket.partitions().getFirst().group().equals(FIRST) ? SECOND : FIRST;
        orderCut(bucket);

        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            GroupSplitter splitter = splitter(threads);
            try {
                await().atMost(Duration.ofMinutes(1)).until(() -> {
                    splitter.run();
                    return metadata.bucket("photos").partitions().size() == 2;
                });
            } finally {
                thaw.countDown();
            }
        }
    }
}
