package io.coffer.metaserver.rules;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;

import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.SetAllowance;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.Supplier;

/** Random commands of quotas and change logs, which name no version. */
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
                                new Subscription(SourceEntry.CONSUMER, ByteBuffer.allocate(0)))));
        all.put(
                ChangeCommand.AdvanceCursor.class,
                () -> new ChangeCommand.AdvanceCursor(
                        BUCKET, "hook", 1, random.get().nextInt(1000), ""));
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
        return all;
    }
}
