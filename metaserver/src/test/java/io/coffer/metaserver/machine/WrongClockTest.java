package io.coffer.metaserver.machine;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.ETAG;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.RequestId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCondition;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Snapshot;
import io.coffer.metaserver.store.Tables;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules of a bucket group whose leader has had a wrong clock. */
final class WrongClockTest {
    private static final long HOUR = Duration.ofHours(1).toMillis();
    private static final long DAY = 24 * HOUR;
    private static final long YEAR = 365 * DAY;
    private static final long TRIAL = TrustedTime.TRIAL.toMillis();
    private static final Versioning VERSIONED = Versioning.ENABLED;
    private static final WriteCondition ALWAYS = WriteCondition.NONE;
    private static final ObjectAttributes PLAIN = ObjectAttributes.EMPTY;

    private final SplittableRandom random = new SplittableRandom(1);

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    @AutoClose
    private TestGroup group;

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
        execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_5));
    }

    /** Ids are never born before the group's time. */
    private long birthMillis() {
        return Math.max(group.nowMillis(), group.machine().timeMillis());
    }

    private <R extends Reply> R execute(Command<R> command) throws RefusedException {
        return group.execute(RequestId.create(birthMillis(), random), command);
    }

    private void upgrade() throws RefusedException {
        execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_6));
    }

    private PutReply put(String key) throws RefusedException {
        return execute(TestGroup.put(key, "x", ALWAYS, VERSIONED));
    }

    private void restartWithClockAhead(long millis) throws RefusedException {
        group.restart();
        group.changeLeader();
        group.setAhead(millis);
        put("first");
    }

    private void runOnceAYearAhead() throws RefusedException {
        restartWithClockAhead(YEAR);
        restartWithClockAhead(-YEAR + HOUR);
    }

    private ObjectVersion newest(String key) throws RefusedException {
        return group.get(key, VersionSelector.LATEST, ByteSelection.NONE).version();
    }

    private static Payload oneByte() {
        return new Payload.Inline(ByteBuffer.allocate(1));
    }

    private long complete(String key) throws RefusedException {
        UploadId id = UploadId.create(birthMillis(), random);
        execute(new UploadCommand.CreateUpload(PARTITION, key, id, OWNER, OWNER, PLAIN, null, null));
        assertThat(execute(new UploadCommand.PutPart(PARTITION, key, id, 1, ETAG, 1, null, oneByte()))
                        .modifiedMillis())
                .isEqualTo(group.nowMillis());
        return execute(new UploadCommand.CompleteUpload(
                        PARTITION, key, id, List.of(), -1, null, ALWAYS, VERSIONED, true, null))
                .modifiedMillis();
    }

    @Test
    void everyWriteHasTodaysDateInAStoreThatAnEarlierReleaseHasPushedAhead() throws Exception {
        runOnceAYearAhead();
        assertThat(newest("first").modifiedMillis())
                .as("before the upgrade")
                .isGreaterThan(group.nowMillis() + YEAR - DAY);
        upgrade();
        Map<String, Callable<Long>> writes = new LinkedHashMap<>();
        writes.put("first", () -> put("first").modifiedMillis());
        writes.put("completed", () -> complete("completed"));
        writes.put(
                "appended",
                () -> execute(new ObjectCommand.AppendObject(
                                PARTITION,
                                "appended",
                                OWNER,
                                ETAG,
                                1,
                                List.of(),
                                false,
                                PLAIN,
                                oneByte(),
                                ALWAYS,
                                VERSIONED,
                                0))
                        .modifiedMillis());
        writes.put(
                "composed",
                () -> execute(new ObjectCommand.ComposeObject(
                                PARTITION,
                                "composed",
                                OWNER,
                                List.of(new ComposeSource("appended", VersionSelector.LATEST, "")),
                                PLAIN,
                                ALWAYS,
                                VERSIONED))
                        .modifiedMillis());
        writes.put(
                "renamed",
                () -> execute(new ObjectCommand.RenameObject(
                                PARTITION,
                                "appended",
                                null,
                                ObjectCondition.NONE,
                                "renamed",
                                ObjectCondition.NONE,
                                VERSIONED,
                                OWNER,
                                null))
                        .modifiedMillis());
        VersionId before = newest("first").version();
        for (var write : writes.entrySet()) {
            group.pass(HOUR);
            assertThat(write.getValue().call()).as(write.getKey()).isEqualTo(group.nowMillis());
            ObjectVersion stored = newest(write.getKey());
            assertThat(List.of(stored.modifiedMillis(), stored.writtenMillis()))
                    .as(write.getKey())
                    .containsOnly(group.nowMillis());
            assertThat(stored.version()).isGreaterThan(before);
            assertThat(stored.sequenceMillis()).isEqualTo(stored.version().sequence() / 1000);
            before = stored.version();
        }
        assertThat(group.ask(new ObjectQuery.ListVersions(PARTITION, "appended", "", "", null, 1, true, Query.BEGIN))
                        .entries()
                        .getFirst())
                .isInstanceOfSatisfying(
                        Entry.Item.class,
                        item -> assertThat((ObjectVersion) item.value())
                                .matches(ObjectVersion::deleteMarker)
                                .returns(group.nowMillis(), ObjectVersion::modifiedMillis));
    }

    @Test
    void retentionsCountFromToday() throws RefusedException {
        upgrade();
        ObjectLock lock = new ObjectLock(true, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 1, 0, null));
        execute(new PartitionCommand.ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(VERSIONED, lock, 1, PolicyChange.NONE, List.of(), RecoveryWindow.NONE, false)));
        runOnceAYearAhead();
        assertThat(newest("first").attributes().lock().untilMillis()).isEqualTo(group.nowMillis() + DAY);

        VersionLock month = VersionLock.NONE.withRetention(RetentionMode.COMPLIANCE, group.nowMillis() + 30 * DAY);
        execute(new ObjectCommand.PutObject(
                PARTITION, "month", OWNER, ETAG, 1, null, PLAIN.withLock(month), oneByte(), ALWAYS, VERSIONED));
        assertThat(newest("month").attributes().lock()).isEqualTo(month);
    }

    @Test
    void aClockIn1970DatesNothing() throws RefusedException {
        upgrade();
        restartWithClockAhead(30 * DAY);
        group.pass(TrustedTime.TRIAL.toMillis() + DAY);
        long seen = put("first").modifiedMillis();
        restartWithClockAhead(HOUR - group.nowMillis());
        assertThat(newest("first").modifiedMillis()).isEqualTo(seen);
        group.pass(TRIAL + DAY);
        assertThat(put("first").modifiedMillis()).isEqualTo(seen);
    }

    /** After 30 days of downtime, the first step stays after the lock clock, and the second goes before it. */
    @ParameterizedTest
    @ValueSource(ints = {20, 365})
    void aClockThatIsSetBackIsBelievedOnlyAfterItsTrial(int days) throws RefusedException {
        upgrade();
        restartWithClockAhead(30 * DAY);
        group.pass(TRIAL);
        long seen = put("first").modifiedMillis();
        restartWithClockAhead(-days * DAY);
        group.pass(TRIAL - HOUR);
        assertThat(put("first").modifiedMillis()).isEqualTo(seen);
        group.pass(HOUR);
        assertThat(put("first").modifiedMillis()).isEqualTo(group.nowMillis());
        assertThat(lockMillis()).isLessThanOrEqualTo(group.nowMillis());
    }

    @Test
    void aLockClockThatCatchesUpIsNoStepBack() throws RefusedException {
        upgrade();
        restartWithClockAhead(3 * DAY);
        for (int week = 0; week < 30; week++) {
            group.pass(TRIAL);
            put("first");
        }
        assertThat(lockMillis()).isEqualTo(group.nowMillis());
        assertThat(unwatchedRows()).startsWith(0L, 0L);
    }

    @ParameterizedTest
    @ValueSource(ints = {-55, -1, 1})
    void theClocksOfAGroupBeginWithItsFirstBucket(
            int errorYears, @TempDir(factory = MemoryTempDirFactory.class) Path other) throws RefusedException {
        group.close();
        group = TestGroup.existing(other);
        group.setAhead(errorYears * YEAR);
        upgrade();
        group.changeLeader();
        group.setAhead(-errorYears * YEAR);
        execute(TestGroup.openPartition("", ""));
        assertThat(List.of(put("first").modifiedMillis(), lockMillis())).containsOnly(group.nowMillis());

        long before = lockMillis();
        group.setAhead(YEAR);
        execute(TestGroup.openPartition("", ""));
        assertThat(lockMillis()).as("with a bucket").isEqualTo(before);
    }

    private long lockMillis() {
        try (Snapshot rows = group.snapshot()) {
            return Stamp.after(rows).lockMillis();
        }
    }

    @Test
    void theChangeLogKeepsItsEntriesAndGoesOnWithAnotherGateway() throws RefusedException {
        upgrade();
        execute(new ChangeCommand.SetSubscriptions(
                BUCKET, PARTITION.partition(), 1, List.of(new Subscription("events", ByteBuffer.allocate(0)))));
        put("undelivered");
        restartWithClockAhead(YEAR);
        execute(new ChangeCommand.AdvanceCursor(BUCKET, "events", 1, 0, "the target is away", 0));
        restartWithClockAhead(-YEAR + HOUR);
        assertThat(group.ask(new ChangeQuery.ReadChanges(BUCKET, "events", 0))
                        .changes()
                        .getFirst()
                        .key())
                .isEqualTo("undelivered");

        assertThat(execute(new ChangeCommand.AdvanceCursor(BUCKET, "events", 2, 1, "", 0))
                        .position())
                .isOne();
        ChangeCommand.AdvanceCursor ofThird = new ChangeCommand.AdvanceCursor(BUCKET, "events", 3, 2, "", 0);
        assertThat(TestGroup.refusal(() -> execute(ofThird))).isEqualTo(Refusal.STALE_EPOCH);
        group.pass(ChangeCursor.LEASE.toMillis());
        assertThat(execute(ofThird).position()).isEqualTo(2);
    }

    @Test
    void aLeadOnTrialHasItsRows() throws RefusedException {
        restartWithClockAhead(2 * HOUR);
        assertThat(unwatchedRows()).as("at version 8").containsOnlyNulls();
        upgrade();
        put("first");
        assertThat(unwatchedRows()).containsExactly(null, 7_200_000_000L, null, 7_200_000_000L, null);
        group.pass(1000);
        put("first");
        assertThat(unwatchedRows()).containsExactly(null, 7_199_980_000L, 1_000_000L, 7_200_000_000L, null);
    }

    @Test
    void theProvenanceHasItsTimesInTheFieldsElevenAndTwelve() {
        assertThat(HexFormat.of()
                        .formatHex(Provenance.NONE
                                .dated(300)
                                .alteredAt(1)
                                .toMessage()
                                .toByteArray()))
                .isEqualTo("58ac02610100000000000000");
    }

    private List<Long> unwatchedRows() {
        try (Snapshot rows = group.snapshot()) {
            return Stream.of("unwatched", "unwatched_step", "unwatched_lasted", "unwatched_seen", "unwatched_jump")
                    .map(name -> rows.get(Tables.NUMBERS, Keys.utf8(name)))
                    .toList();
        }
    }
}
