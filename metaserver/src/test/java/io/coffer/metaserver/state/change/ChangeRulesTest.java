package io.coffer.metaserver.state.change;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static io.coffer.metaserver.machine.TestGroup.put;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.RequestId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.RefusedChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.TestBatches;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Snapshot;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ChangeRulesTest {
    private static final long GATEWAY = 1;
    private static final long OTHER_GATEWAY = 2;

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @AutoClose
    private TestGroup group;

    private long revision;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
    }

    private void subscribe(PartitionRef partition, String... consumers) throws RefusedException {
        group.execute(new ChangeCommand.SetSubscriptions(
                partition.bucket(),
                partition.partition(),
                ++revision,
                Stream.of(consumers)
                        .map(name -> new Subscription(name, StandardCharsets.UTF_8.encode("for " + name)))
                        .toList()));
    }

    private void subscribe(String... consumers) throws RefusedException {
        subscribe(PARTITION, consumers);
    }

    private ChangesPage read(String consumer, long after) throws RefusedException {
        return group.ask(new ChangeQuery.ReadChanges(BUCKET, consumer, after));
    }

    private ChangeCursor advance(String consumer, long position, String failure) throws RefusedException {
        return group.execute(new ChangeCommand.AdvanceCursor(BUCKET, consumer, GATEWAY, position, failure, 0));
    }

    private ChangeLogsReply due(long millis) throws RefusedException {
        return group.ask(new ChangeQuery.ListChangeLogs(millis, ByteBuffer.allocate(0)));
    }

    private ChangeLogsReply.Consumer consumer(BucketId bucket) throws RefusedException {
        return group.ask(new ChangeQuery.GetChangeLog(bucket))
                .logs()
                .getFirst()
                .consumers()
                .getFirst();
    }

    private long storedEntries() {
        try (Snapshot rows = group.snapshot()) {
            return rows.all(ChangeRows.ENTRIES, Arrays.copyOf(ChangeRows.entry(BUCKET, 0), 1))
                    .size();
        }
    }

    private void write(PartitionRef partition, int count) throws RefusedException {
        for (int i = 0; i < count; i++) {
            group.execute(new ObjectCommand.PutObject(
                    partition,
                    "key",
                    OWNER,
                    TestGroup.ETAG,
                    0,
                    null,
                    ObjectAttributes.EMPTY,
                    new Payload.Inline(ByteBuffer.allocate(0)),
                    WriteCondition.NONE,
                    Versioning.UNVERSIONED));
        }
    }

    @Test
    void aBucketWithoutConsumersWritesNoRow() throws RefusedException {
        write(PARTITION, 1);
        try (Snapshot rows = group.snapshot()) {
            assertThat(rows.first(ChangeRows.DEFINITIONS, ChangeRows.totals(), null))
                    .isNull();
        }
        subscribe("hook");
        subscribe();
        write(PARTITION, 1);
        assertThat(storedEntries()).isZero();
        assertThat(due(Long.MAX_VALUE).totals()).isEqualTo(ChangeTotals.EMPTY);
    }

    @Test
    void onlyCommittedChangesAreLoggedInTheirOrderAndOnce() throws RefusedException {
        group.execute(put("before", "unseen"));
        subscribe("hook");
        RequestId repeated = group.request();
        PutReply first = group.execute(repeated, put("a", "12345"));
        group.execute(repeated, put("a", "12345"));
        assertThat(refusal(() -> group.execute(
                        put("a", "x", new WriteCondition(List.of(), List.of("*")), Versioning.UNVERSIONED))))
                .isEqualTo(Refusal.PRECONDITION_FAILED);
        group.execute(new ObjectCommand.DeleteObjects(
                PARTITION,
                List.of(
                        TestGroup.target("missing", null),
                        DeleteTarget.newest("before", first.version()),
                        DeleteTarget.newest("a", first.version())),
                Versioning.UNVERSIONED,
                OWNER));
        group.execute(new ObjectCommand.PurgePartition(BUCKET, PARTITION.partition(), ByteBuffer.allocate(0), 10, 0));
        group.restart();

        List<ObjectChange> changes = read("hook", 0).changes();
        assertThat(changes)
                .extracting(ObjectChange::key, ObjectChange::kind, ObjectChange::cause, ObjectChange::size)
                .containsExactly(
                        tuple("a", ObjectChange.Kind.OBJECT_PUT, ObjectChange.Cause.BY_CLIENT, 5L),
                        tuple("a", ObjectChange.Kind.VERSION_DELETED, ObjectChange.Cause.BY_LIFECYCLE, 5L),
                        tuple("before", ObjectChange.Kind.VERSION_DELETED, ObjectChange.Cause.BY_PURGE, 6L));
        assertThat(changes).extracting(ObjectChange::tick).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void anEntryStaysUntilTheSlowestConsumerHasIt() throws RefusedException {
        subscribe("fast", "slow");
        write(PARTITION, 3);
        advance("fast", 3, "");
        advance("slow", 1, "");
        assertThat(storedEntries()).isEqualTo(2);
        assertThat(advance("slow", 0, "").position())
                .as("a cursor never goes back")
                .isOne();
        assertThat(advance("slow", 99, "").position()).as("nor past the end").isEqualTo(3);
        assertThat(storedEntries()).isZero();
        assertThat(due(Long.MAX_VALUE).logs()).isEmpty();
        assertThat(due(0).totals()).isEqualTo(new ChangeTotals(1, 0, ChangeTotals.EMPTY.maxBytes(), 0, 0, 0));
    }

    @Test
    void aChangedConfigurationKeepsTheCursorsThatItStillHasAndALateOneChangesNothing() throws RefusedException {
        subscribe("kept", "dropped");
        write(PARTITION, 2);
        subscribe("kept", "added");
        group.execute(new ChangeCommand.SetSubscriptions(BUCKET, PARTITION.partition(), revision - 1, List.of()));

        assertThat(advance("kept", 0, "").position()).isZero();
        assertThat(advance("added", 0, "").position()).isEqualTo(2);
        assertThat(refusal(() -> read("dropped", 0))).isEqualTo(Refusal.NO_SUCH_ENTITY);
    }

    @Test
    void waitingEntriesKeepTheDefinitionUnderWhichTheyWereWritten() throws RefusedException {
        List<String> definitions = List.of("first", "second", "third");
        for (String definition : definitions) {
            for (String saved : List.of("without entries", definition)) {
                group.execute(new ChangeCommand.SetSubscriptions(
                        BUCKET,
                        PARTITION.partition(),
                        ++revision,
                        List.of(new Subscription("hook", StandardCharsets.UTF_8.encode(saved)))));
            }
            write(PARTITION, 2);
        }
        long position = 0;
        for (String definition : definitions) {
            ChangesPage page = read("hook", position);
            assertThat(page.definition()).isEqualTo(StandardCharsets.UTF_8.encode(definition));
            assertThat(page.changes()).hasSize(2);
            position = advance("hook", page.last(), "").position();
        }
        try (Snapshot rows = group.snapshot()) {
            assertThat(rows.all(ChangeRows.DEFINITIONS, Arrays.copyOf(ChangeRows.definition(BUCKET, "hook", 0), 1)))
                    .isEmpty();
        }
    }

    @Test
    void anotherGatewayTakesACursorOnlyAfterItsLease() throws RefusedException {
        subscribe("hook");
        advance("hook", 0, "");
        ChangeCommand.AdvanceCursor other = new ChangeCommand.AdvanceCursor(BUCKET, "hook", OTHER_GATEWAY, 0, "", 0);
        assertThat(refusal(() -> group.execute(other))).isEqualTo(Refusal.STALE_EPOCH);
        group.pass(ChangeCursor.LEASE.toMillis() + 1000);
        assertThat(group.execute(other).holder()).isEqualTo(OTHER_GATEWAY);
        assertThat(refusal(() -> advance("hook", 0, ""))).isEqualTo(Refusal.STALE_EPOCH);
    }

    @Test
    void aFailingConsumerIsNotDueBeforeItsRetry() throws RefusedException {
        subscribe("hook");
        write(PARTITION, 1);
        assertThat(due(0).logs()).hasSize(1);
        long first = advance("hook", 0, "refused").retryMillis();
        ChangeCursor second = advance("hook", 0, "refused");
        write(PARTITION, 1);

        assertThat(second.retryMillis()).isGreaterThanOrEqualTo(first + 500);
        assertThat(due(second.retryMillis() - 1).logs()).isEmpty();
        assertThat(due(second.retryMillis()).logs()).hasSize(1);
        assertThat(advance("hook", 0, "").failure())
                .as("while the next attempt runs")
                .isEqualTo("refused");
        assertThat(advance("hook", 1, ""))
                .extracting(ChangeCursor::failure, ChangeCursor::failures)
                .containsExactly("", 0);
    }

    @Test
    void theLongestLogLosesItsOldestEntriesAndOthersLoseNone() throws RefusedException {
        PartitionRef other = new PartitionRef(new BucketId(8), new PartitionId(4), 1);
        group.execute(new PartitionCommand.OpenPartition(
                other.bucket(),
                new Partition(other.partition(), "", "", TestGroup.GROUP, 1),
                PartitionSettings.UNTOLD));
        subscribe("hook");
        subscribe(other, "hook");
        group.execute(new ChangeCommand.LimitChangeLogs(10_000));

        write(PARTITION, 200);
        assertThat(due(0).totals().bytes()).isBetween(9_800L, 10_000L);
        write(other, 40);
        assertThat(due(0).totals().bytes()).isBetween(9_800L, 10_000L);
        write(PARTITION, 200);

        assertThat(due(0).totals().bytes()).isBetween(9_800L, 10_000L);
        assertThat(consumer(other.bucket()))
                .extracting(ChangeLogsReply.Consumer::waiting, ChangeLogsReply.Consumer::lost)
                .containsExactly(40L, 0L);
        ChangeLogsReply.Consumer behind = consumer(BUCKET);
        assertThat(behind.lost() + behind.waiting()).isEqualTo(400);
        assertThat(read("hook", 0).first()).isEqualTo(behind.lost() + 1);
        assertThat(storedEntries()).isEqualTo(behind.waiting() + 40);

        group.execute(new ChangeCommand.LimitChangeLogs(9_000));
        advance("hook", 0, "down");
        assertThat(due(0).totals().bytes()).isBetween(8_800L, 9_000L);
    }

    @Test
    void anEntryWaitsForAWeek() throws RefusedException {
        subscribe("hook");
        write(PARTITION, 2);
        group.pass(Duration.ofDays(6).toMillis());
        write(PARTITION, 1);
        advance("hook", 0, "down");
        assertThat(consumer(BUCKET).lost()).isZero();
        group.pass(Duration.ofDays(2).toMillis());
        advance("hook", 0, "down");
        assertThat(consumer(BUCKET))
                .extracting(ChangeLogsReply.Consumer::waiting, ChangeLogsReply.Consumer::lost)
                .containsExactly(1L, 2L);
    }

    @Test
    void theLogOfADeletedBucketEndsOnceItIsDelivered() throws RefusedException {
        subscribe("hook");
        write(PARTITION, 1);
        group.execute(TestGroup.delete("key", null, Versioning.UNVERSIONED));
        group.execute(new PartitionCommand.ClosePartition(BUCKET, PARTITION.partition()));
        group.execute(new ChangeCommand.TrimChangeLog(BUCKET, true));
        assertThat(read("hook", 0).changes()).hasSize(2);
        assertThat(read("hook", 0).definition()).isEqualTo(StandardCharsets.UTF_8.encode("for hook"));

        advance("hook", 2, "");
        assertThat(due(Long.MAX_VALUE).logs()).singleElement().matches(ChangeLogsReply.Log::closed);
        group.execute(new ChangeCommand.TrimChangeLog(BUCKET, true));
        subscribe("late");
        assertThat(due(Long.MAX_VALUE))
                .isEqualTo(new ChangeLogsReply(ChangeTotals.EMPTY, List.of(), ByteBuffer.allocate(0)));
    }

    private void setAside(String consumer, long number) throws RefusedException {
        group.execute(aside(BUCKET, consumer, number));
    }

    private static ChangeCommand.SetChangeAside aside(BucketId bucket, String consumer, long number) {
        return new ChangeCommand.SetChangeAside(
                bucket, consumer, GATEWAY, new RefusedChange(number, "key", ByteBuffer.allocate(1)));
    }

    @Test
    void changesThatAreSetAsideAreBoundedAndOutlastTheirEntries() throws RefusedException {
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        subscribe("hook");
        int last = StateLimits.MAX_SET_ASIDE + 1;
        write(PARTITION, last);
        for (int number = 1; number < last; number++) {
            setAside("hook", number);
        }
        setAside("hook", 1);
        assertThat(refusal(() -> setAside("hook", last))).isEqualTo(Refusal.ENTITY_IN_USE);
        assertThat(refusal(() -> setAside("hook", last + 1))).isEqualTo(Refusal.INVALID_ARGUMENT);
        assertThat(consumer(BUCKET).waiting()).isOne();

        group.execute(new ChangeCommand.DeleteSetAside(BUCKET, "hook", List.of(1L, 1L, 5000L)));
        setAside("hook", last);
        assertThat(storedEntries()).isZero();
        assertThat(due(Long.MAX_VALUE).logs()).hasSize(1);
        assertThat(due(Long.MAX_VALUE / 2).logs()).isEmpty();
        assertThat(consumer(BUCKET).setAside()).isEqualTo(StateLimits.MAX_SET_ASIDE);
        assertThat(due(0).totals().setAside()).isEqualTo(StateLimits.MAX_SET_ASIDE);
        assertThat(group.ask(new ChangeQuery.ReadSetAside(BUCKET, "hoo", 0)).changes())
                .isEmpty();

        subscribe();
        assertThat(group.ask(new ChangeQuery.ReadSetAside(BUCKET, "hook", 0)).changes())
                .isEmpty();
        assertThat(due(Long.MAX_VALUE))
                .isEqualTo(new ChangeLogsReply(ChangeTotals.EMPTY, List.of(), ByteBuffer.allocate(0)));
    }

    @Test
    void aConsumerKeepsItsShareWhenOthersHaveFilledTheGroup() throws RefusedException {
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        for (int i = 0; i < StateLimits.MAX_SET_ASIDE_IN_GROUP / StateLimits.MAX_SET_ASIDE / 10; i++) {
            PartitionRef other = new PartitionRef(new BucketId(100 + i), new PartitionId(100 + i), 1);
            group.execute(TestValues.openPartition(
                    other.bucket(), new Partition(other.partition(), "", "", TestGroup.GROUP, 1)));
            String[] consumers = "0123456789".split("", 10);
            subscribe(other, consumers);
            write(other, StateLimits.MAX_SET_ASIDE);
            for (String consumer : consumers) {
                List<CommandBatch.Envelope> commands = LongStream.rangeClosed(1, StateLimits.MAX_SET_ASIDE)
                        .mapToObj(number ->
                                new CommandBatch.Envelope(group.request(), aside(other.bucket(), consumer, number)))
                        .toList();
                group.apply(TestBatches.of(group.nowMillis() * 1000, 0, commands));
            }
        }
        assertThat(due(0).totals().setAside()).isEqualTo(StateLimits.MAX_SET_ASIDE_IN_GROUP);

        subscribe("hook");
        write(PARTITION, 11);
        for (int number = 1; number <= 10; number++) {
            setAside("hook", number);
        }
        assertThat(refusal(() -> setAside("hook", 11))).isEqualTo(Refusal.ENTITY_IN_USE);
    }

    @Test
    void aDeletedBucketKeepsItsChangesAsideForAWeek() throws RefusedException {
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
        subscribe("hook");
        write(PARTITION, 1);
        group.execute(TestGroup.delete("key", null, Versioning.UNVERSIONED));
        setAside("hook", 2);
        group.execute(new PartitionCommand.ClosePartition(BUCKET, PARTITION.partition()));
        assertThat(due(Long.MAX_VALUE / 2).logs())
                .as("it is trimmed periodically")
                .hasSize(1);
        group.execute(new ChangeCommand.TrimChangeLog(BUCKET, true));
        assertThat(consumer(BUCKET).setAside()).isOne();

        group.pass(StateLimits.CHANGE_RETENTION.plusMinutes(1).toMillis());
        group.execute(new ChangeCommand.TrimChangeLog(BUCKET, true));
        assertThat(due(Long.MAX_VALUE))
                .isEqualTo(new ChangeLogsReply(ChangeTotals.EMPTY, List.of(), ByteBuffer.allocate(0)));
    }

    @Test
    void watchesAreFewAndEndWithTheirLeases() throws RefusedException {
        subscribe();
        for (int i = 0; i < StateLimits.MAX_WATCHES; i++) {
            group.execute(new ChangeCommand.WatchChanges(BUCKET, "watch" + i, 0));
        }
        assertThat(refusal(() -> group.execute(new ChangeCommand.WatchChanges(BUCKET, "another", 0))))
                .isEqualTo(Refusal.ENTITY_IN_USE);
        write(PARTITION, StateLimits.MAX_TRIMMED + 1);
        assertThat(read("watch0", 0).changes()).isNotEmpty();

        group.pass(Duration.ofMinutes(1).toMillis());
        for (int step = 0; step < 2; step++) {
            assertThat(due(group.nowMillis()).logs()).hasSize(1);
            group.execute(new ChangeCommand.TrimChangeLog(BUCKET, false));
        }
        assertThat(storedEntries()).isZero();
        assertThat(due(Long.MAX_VALUE))
                .isEqualTo(new ChangeLogsReply(ChangeTotals.EMPTY, List.of(), ByteBuffer.allocate(0)));
    }
}
