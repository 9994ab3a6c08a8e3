package io.coffer.metaserver.rules;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.recovery.RollBackKeys;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.search.UpdateSearchIndex;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Random commands of quotas, change logs and splits, which name no version. */
final class BookkeepingCommands {

    private BookkeepingCommands() {}

    static Map<Class<?>, Supplier<BucketGroupCommand<?>>> all(Supplier<SplittableRandom> random) {
        Map<Class<?>, Supplier<BucketGroupCommand<?>>> all = new LinkedHashMap<>();
        all.put(
                SetAllowance.class,
                () -> new SetAllowance(
                        1,
                        new Quantity(random.get().nextInt(100), 1),
                        random.get().nextBoolean()));
        all.put(
                ChangeCommand.SetSubscriptions.class,
                () -> new ChangeCommand.SetSubscriptions(
                        BUCKET,
                        PARTITION.partition(),
                        random.get().nextInt(1000),
                        List.of(
                                new Subscription("hook", ByteBuffer.allocate(0)),
                                new Subscription(Subscription.SEARCH, ByteBuffer.allocate(1), true, 0),
                                new Subscription(SourceEntry.CONSUMER, ByteBuffer.allocate(0)))));
        all.put(
                ChangeCommand.AdvanceCursor.class,
                () -> new ChangeCommand.AdvanceCursor(
                        BUCKET, "hook", 1, random.get().nextInt(1000), "", 0));
        all.put(
                ChangeCommand.SetChangeAside.class,
                () -> new ChangeCommand.SetChangeAside(
                        BUCKET, "hook", 1, new RefusedChange(random.get().nextInt(100), "", ByteBuffer.allocate(1))));
        all.put(
                ChangeCommand.DeleteSetAside.class,
                () -> new ChangeCommand.DeleteSetAside(
                        BUCKET, "hook", List.of(random.get().nextLong(100))));
        all.put(
                ChangeCommand.WatchChanges.class,
                () -> new ChangeCommand.WatchChanges(
                        BUCKET, "watch", random.get().nextInt(1000)));
        all.put(
                ChangeCommand.TrimChangeLog.class,
                () -> new ChangeCommand.TrimChangeLog(BUCKET, random.get().nextBoolean()));
        all.put(
                ChangeCommand.LimitChangeLogs.class,
                () -> new ChangeCommand.LimitChangeLogs(random.get().nextInt(10_000)));
        all.put(
                ChangeCommand.NoteProgress.class,
                () -> new ChangeCommand.NoteProgress(
                        BUCKET,
                        "hook",
                        1,
                        ByteBuffer.allocate(1),
                        0,
                        random.get().nextInt(1000)));
        all.put(ReplicaCommand.ForgetSeen.class, () -> new ReplicaCommand.ForgetSeen(BUCKET));
        all.put(
                UpdateSearchIndex.class,
                () -> new UpdateSearchIndex(BUCKET, random.get().nextInt(100)));
        all.put(SplitCommand.BeginCut.class, () -> new SplitCommand.BeginCut(PARTITION, ""));
        all.put(
                SplitCommand.CountCut.class,
                () -> new SplitCommand.CountCut(random.get().nextInt(5)));
        all.put(SplitCommand.CancelCut.class, SplitCommand.CancelCut::new);
        // A fork that took place would hand the locked versions to another group, which SplitSim covers.
        all.put(
                SplitCommand.ForkGroup.class,
                () -> new SplitCommand.ForkGroup(new Fork(
                        TestGroup.GROUP,
                        new GroupId(100),
                        new PartitionId(8),
                        new PartitionId(9),
                        List.of(BUCKET),
                        "uncounted")));
        all.put(SplitCommand.EndFork.class, () -> new SplitCommand.EndFork(new GroupId(100), true));
        all.put(SplitCommand.DropLeftovers.class, () -> new SplitCommand.DropLeftovers(1000));
        // The partition has no window, so HistoryRulesTest tries a running rollback against a lock.
        all.put(RollBackKeys.class, () -> new RollBackKeys(PARTITION, 1, 1, TestGroup.OWNER, false, List.of(), false));
        return all;
    }
}
