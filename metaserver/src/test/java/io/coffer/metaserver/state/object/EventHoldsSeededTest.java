package io.coffer.metaserver.state.object;

import static io.coffer.metaserver.machine.TestGroup.BUCKET;
import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.PARTITION;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.RequestId;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.suite.Seeds;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The rules of event holds against a small model, and under wrong clocks. */
class EventHoldsSeededTest {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final int STEPS = 800;

    @TempDir(factory = MemoryTempDirFactory.class)
    Path directory;

    private TestGroup group;
    private VersionSelector version = VersionSelector.LATEST;

    /** One version as its client expects it. It is advanced each day, and knows neither minimums nor clocks. */
    private static final class Model {
        @Nullable
        RetentionMode mode;

        long date;

        /** 0 unless the hold is on. */
        int days;

        void passTo(long now) {
            date = days == 0 ? date : Math.max(date, now + days * DAY);
        }

        boolean isLocked(long now, boolean bypassing) {
            return date > now && !(bypassing && mode == RetentionMode.GOVERNANCE);
        }

        /** A change that names a hold. */
        @Nullable
        Refusal change(long now, RetentionMode asked, long until, int newDays, boolean bypassing) {
            if (newDays == 0 && days == 0 && until == 0) {
                return Refusal.INVALID_ARGUMENT;
            }
            boolean isFixed = newDays == 0 && days == 0;
            boolean locked = isLocked(now, bypassing);
            if (locked && (asked != mode || (isFixed && until < date))) {
                return Refusal.OBJECT_LOCKED;
            }
            date = locked || until == 0 ? Math.max(date, until) : until;
            mode = asked;
            days = newDays;
            passTo(now);
            return null;
        }
    }

    @BeforeEach
    void open() throws RefusedException {
        group = TestGroup.bucket(directory);
        setDefault(1, null);
    }

    @AfterEach
    void close() {
        group.close();
    }

    static LongStream seeds() {
        return LongStream.of(1, Seeds.one());
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theDateAndEveryAnswerAreThoseOfTheModel(long seed) throws RefusedException {
        SplittableRandom random = new SplittableRandom(seed);
        Model model = new Model();
        put(VersionLock.NONE);
        int deleted = 0;
        for (int step = 0; step < STEPS; step++) {
            String place = "seed " + seed + ", step " + step;
            group.pass(random.nextInt(4) * DAY);
            long now = group.nowMillis();
            model.passTo(now);
            boolean bypassing = random.nextInt(4) == 0;
            if (random.nextBoolean()) {
                RetentionMode mode = model.mode == null || random.nextInt(6) == 0
                        ? RetentionMode.values()[random.nextInt(2)]
                        : model.mode;
                long until = random.nextInt(3) == 0 ? now + random.nextInt(1, 10) * DAY : 0;
                int days = random.nextInt(3) == 0 ? random.nextInt(1, 10) : 0;
                assertThat(change(new VersionChange.Retention(mode, until, hold(days), bypassing)))
                        .as(place)
                        .isEqualTo(model.change(now, mode, until, days, bypassing));
            } else {
                boolean gone = delete(bypassing);
                assertThat(gone).as(place).isEqualTo(!model.isLocked(now, bypassing));
                if (gone) {
                    deleted++;
                    model = new Model();
                    put(VersionLock.NONE);
                }
            }
            VersionLock lock = lock();
            assertThat(lock.retainedUntil(now)).as(place).isEqualTo(model.date);
            assertThat(lock.mode()).as(place).isEqualTo(model.mode);
            assertThat(lock.holdDuration()).as(place).isEqualTo(hold(model.days).duration());
        }
        assertThat(deleted).isGreaterThan(STEPS / 50);
    }

    @Test
    void aReleaseUnderAClockThatWasSetBackKeepsItsDuration() throws RefusedException {
        put(held(30));
        group.pass(100 * DAY);
        assertThat(delete(true)).isFalse();
        long released = group.nowMillis();
        RequestId request = group.request();

        group.setAhead(-90 * DAY);
        VersionChange release = new VersionChange.Retention(RetentionMode.COMPLIANCE, 0, EventHold.OFF, true);
        group.execute(request, TestValues.changeVersion(PARTITION, "k", version, release));

        assertThat(lock().untilMillis()).isEqualTo(released + 30 * DAY);
        group.setAhead(1000 * DAY);
        assertThat(delete(true)).as("a clock that is set ahead ends nothing").isFalse();
        group.pass(30 * DAY);
        assertThat(delete(false)).isTrue();
    }

    @Test
    void aRetentionOrLegalHoldThatDoesNotMentionTheHoldLeavesItOn() throws RefusedException {
        put(held(30));
        long now = group.nowMillis();

        assertThat(change(new VersionChange.Retention(RetentionMode.COMPLIANCE, now + DAY, true)))
                .isEqualTo(Refusal.OBJECT_LOCKED);
        assertThat(change(new VersionChange.Retention(null, 0, true))).isEqualTo(Refusal.OBJECT_LOCKED);
        assertThat(change(new VersionChange.Retention(RetentionMode.COMPLIANCE, now + 50 * DAY, false)))
                .isNull();
        assertThat(change(new VersionChange.LegalHold(true))).isNull();
        assertThat(change(new VersionChange.LegalHold(false))).isNull();

        assertThat(lock().retainedUntil(now)).isEqualTo(now + 50 * DAY);
        group.pass(1000 * DAY);
        assertThat(delete(true)).isFalse();
    }

    @Test
    void theDefaultHoldsNewVersionsUnlessTheyBringARetention() throws RefusedException {
        HoldDuration duration = new HoldDuration(30, 0);
        long now = group.nowMillis();
        setDefault(2, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 90, 0, duration));
        put(VersionLock.NONE.withHold(true));
        assertThat(lock()).isEqualTo(new VersionLock(RetentionMode.COMPLIANCE, now + 90 * DAY, true, false, hold(30)));

        setDefault(3, new ObjectLock.DefaultRetention(RetentionMode.COMPLIANCE, 0, 0, duration));
        put(VersionLock.NONE);
        assertThat(lock()).isEqualTo(held(30).at(now));

        VersionLock own = new VersionLock(RetentionMode.GOVERNANCE, now + DAY, false);
        put(own);
        assertThat(lock()).isEqualTo(own);
    }

    @Test
    void theDateOfCalendarYearsDoesNotGoBackOnALeapDay() {
        HoldDuration year = new HoldDuration(0, 1);
        assertThat(List.of("02-28T23:00", "02-29T01:00", "02-29T23:00", "03-01T01:00"))
                .map(start -> Instant.parse("2028-" + start + ":00Z").toEpochMilli())
                .map(start -> Instant.ofEpochMilli(year.endFrom(start)).toString())
                .containsExactly(
                        "2029-02-28T23:00:00Z", "2029-03-01T00:00:00Z", "2029-03-01T00:00:00Z", "2029-03-01T01:00:00Z");
    }

    private static EventHold hold(int days) {
        return days == 0 ? EventHold.OFF : EventHold.on(new HoldDuration(days, 0));
    }

    private static VersionLock held(int days) {
        return VersionLock.NONE.withRetention(RetentionMode.COMPLIANCE, 0, hold(days));
    }

    private void setDefault(long revision, ObjectLock.@Nullable DefaultRetention standard) throws RefusedException {
        group.execute(new PartitionCommand.ApplySettings(
                BUCKET,
                PARTITION.partition(),
                new PartitionSettings(Versioning.ENABLED, new ObjectLock(true, standard), revision)));
    }

    private void put(VersionLock lock) throws RefusedException {
        version = new VersionSelector.Exact(group.execute(new ObjectCommand.PutObject(
                        PARTITION,
                        "k",
                        OWNER,
                        "etag",
                        1,
                        null,
                        ObjectAttributes.EMPTY.withLock(lock),
                        new Payload.Inline(ByteBuffer.allocate(1)),
                        WriteCondition.NONE,
                        Versioning.ENABLED))
                .version());
    }

    private VersionLock lock() throws RefusedException {
        return group.get("k", version, ByteSelection.NONE)
                .version()
                .attributes()
                .lock();
    }

    private @Nullable Refusal change(VersionChange change) {
        return TestGroup.refusal(() -> group.execute(TestValues.changeVersion(PARTITION, "k", version, change)));
    }

    /** Returns whether the version is gone. */
    private boolean delete(boolean bypassing) {
        DeleteTarget target = new DeleteTarget("k", version, WriteCondition.NONE, -1, -1, bypassing);
        TestGroup.refusal(
                () -> group.execute(new ObjectCommand.DeleteObject(PARTITION, target, Versioning.ENABLED, OWNER)));
        return TestGroup.refusal(this::lock) != null;
    }
}
