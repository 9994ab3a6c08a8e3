package io.coffer.metaserver.state.split;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.quota.QuotaQuery;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MemorySplits;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SplitRulesTest {
    private static final GroupId PARENT = GroupId.ONLY_BUCKETS;

    @AutoClose
    final MemoryMetadata metadata = new MemoryMetadata(() -> 1_800_000_000_000L);

    private final MemorySplits splits = metadata.splits();
    private final Bucket bucket = metadata.given().bucket("photos", TestGroup.OWNER);
    private final Partition whole = bucket.partitions().getFirst();
    private final PartitionRef ref = new PartitionRef(bucket.id(), whole.id(), whole.epoch());

    private void put(String... keys) {
        for (String key : keys) {
            metadata.given().object(metadata.bucket("photos"), key, 10);
        }
    }

    private Refusal refusal(GroupId group, Command<?> command) {
        return TestGroup.refusal(() -> metadata.attempt(group, command));
    }

    private Cut count(int rows) {
        SplitState state = metadata.execute(PARENT, new SplitCommand.BeginCut(ref, ""));
        while (state.cut() != null && !state.cut().isCounted()) {
            state = metadata.execute(PARENT, new SplitCommand.CountCut(rows));
        }
        return state.cut();
    }

    @Test
    void theMiddleIsTheShortestKeyBetweenTheHalves() {
        put("2025/a", "2025/b", "2026/long-name", "2026/other");

        assertThat(count(1000).key()).isEqualTo("2026");
    }

    @Test
    void writesAtTheCursorAndAtTheCutAreCountedOnce() {
        put("a", "b", "c", "m");
        assertThat(metadata.execute(PARENT, new SplitCommand.BeginCut(ref, "m")).cut())
                .isNotNull();
        assertThat(metadata.execute(PARENT, new SplitCommand.CountCut(1)).cut().countedUntil())
                .isEqualTo("b");
        for (String key : List.of("a", "b", "c")) {
            metadata.given().object(bucket, key, 100);
        }
        metadata.execute(PARENT, new SplitCommand.CountCut(10));
        metadata.given().object(bucket, "m", 7);

        splits.cut("photos", "m");

        assertThat(metadata.bucket("photos").partitions())
                .extracting(half -> metadata.ask(
                                half.group(), new GetUsage(new PartitionRef(bucket.id(), half.id(), half.epoch())))
                        .bytes())
                .containsExactly(300L, 7L);
    }

    @Test
    void aSingleKeyHasNoMiddle() {
        put("only");

        assertThat(count(1000)).isNull();
    }

    @Test
    void noCommandForTheWholeReachesOnlyOneHalf() {
        put("z");
        GroupId child = splits.cut("photos", "m");

        for (GroupId group : List.of(PARENT, child)) {
            assertThat(List.<Command<?>>of(
                            new PartitionCommand.ClosePartition(bucket.id(), whole.id()),
                            TestValues.reopenPartition(bucket.id(), whole.id()),
                            TestValues.openPartition(bucket.id(), whole),
                            new PartitionCommand.ApplySettings(
                                    bucket.id(),
                                    whole.id(),
                                    new PartitionSettings(Versioning.ENABLED, ObjectLock.OFF, 9)),
                            new ChangeCommand.SetSubscriptions(bucket.id(), whole.id(), 9, List.of()),
                            new ObjectCommand.PurgePartition(bucket.id(), whole.id(), ByteBuffer.allocate(0), 10, 0)))
                    .allSatisfy(command -> assertThat(refusal(group, command)).isEqualTo(Refusal.WRONG_PARTITION));
        }
    }

    @Test
    void aRequestIsAppliedOnceWhateverSideOfThePauseItsRepeatsArriveOn() throws Exception {
        Random random = new Random(1);
        RequestId before = RequestId.create(metadata.birthMillis(1_800_000_000_000L), random);
        RequestId during = RequestId.create(metadata.birthMillis(1_800_000_000_000L), random);
        ObjectCommand.PutObject put = new ObjectCommand.PutObject(
                ref,
                "z",
                TestGroup.OWNER,
                TestGroup.ETAG,
                0,
                null,
                ObjectAttributes.EMPTY,
                new Payload.Inline(ByteBuffer.allocate(0)),
                WriteCondition.NONE,
                Versioning.UNVERSIONED);
        PutReply first = metadata.submit(PARENT, before, put).get();

        Fork fork = splits.pauseForCut("photos", "m");
        assertThatThrownBy(metadata.submit(PARENT, during, put)::get).hasMessageContaining("SPLITTING");
        assertThatThrownBy(metadata.query(PARENT, new GetUsage(ref))::get).hasMessageContaining("SPLITTING");
        splits.finish(fork);

        assertThat(metadata.submit(PARENT, before, put).get()).isEqualTo(first);
        assertThatThrownBy(metadata.submit(PARENT, during, put)::get).hasMessageContaining("WRONG_PARTITION");
    }

    @Test
    void theUseOfAQuotaIsDividedAndItsRoomStaysWithTheParent() {
        put("a", "y", "z");
        Quota quota = metadata.execute(new QuotaCommand.SetQuota(
                        new QuotaHolder.OfBucket(bucket.id()),
                        new QuotaLimits(
                                new Quantity(100, 10), QuotaLimits.UNLIMITED, 0, QuotaLimits.Authority.OPERATOR)))
                .first()
                .orElseThrow();
        Bucket charged =
                metadata.execute(new QuotaCommand.ChargeBucket(bucket.id())).bucket();
        metadata.execute(
                PARENT,
                new PartitionCommand.ApplySettings(
                        bucket.id(), whole.id(), charged.settings().partition()));
        Quantity room = new Quantity(70, 7);
        metadata.execute(PARENT, new SetAllowance(quota.id(), room, false));

        GroupId child = splits.cut("photos", "m");

        GetAllowances ask = new GetAllowances(List.of(quota.id()));
        assertThat(metadata.ask(PARENT, ask).allowances())
                .containsExactly(new Allowance(new Quantity(10, 1), room, room));
        assertThat(metadata.ask(child, ask).allowances())
                .containsExactly(new Allowance(new Quantity(20, 2), Quantity.ZERO, Quantity.ZERO));
        Quota after = metadata.ask(new QuotaQuery.GetQuota(quota.id())).first().orElseThrow();
        assertThat(after.ledger()).extracting(LedgerEntry::group).containsExactly(PARENT, child);
        assertThat(after.epoch()).isGreaterThan(quota.epoch());
    }

    @Test
    void aCutIsCancelledIfItsBucketIsKeptWholeMeanwhile() {
        Fork fork = splits.pauseForCut("photos", "m");
        metadata.execute(
                new BucketCommand.SetBucketDocument(bucket.id(), DocumentKind.KEEP_WHOLE, ByteBuffer.allocate(0)));

        assertThat(metadata.execute(new LayoutCommand.FinishSplit(
                        fork, metadata.map().groups().get(PARENT).members())))
                .isEqualTo(SplitStatus.CANCELLED);
        metadata.execute(PARENT, new SplitCommand.EndFork(fork.child(), false));

        put("z");
        assertThat(metadata.bucket("photos").partitions()).containsExactly(whole);
    }

    @Test
    void aFinishedSplitCannotBeCancelledOrRepeated() {
        Fork fork = splits.pauseForCut("photos", "m");
        splits.finish(fork);

        assertThat(metadata.execute(new LayoutCommand.CancelSplit(fork.child())))
                .isEqualTo(SplitStatus.FINISHED);
        assertThat(metadata.execute(PARENT, new SplitCommand.ForkGroup(fork)).fork())
                .isNull();
    }
}
