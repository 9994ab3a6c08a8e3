package io.coffer.metaserver.background.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.job.Step;
import io.coffer.common.lifecycle.LifecycleCodec;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.lifecycle.LifecycleFilter;
import io.coffer.common.lifecycle.LifecycleRule;
import io.coffer.common.lifecycle.LifecycleRules;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.bucket.WindowKeeper;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@NullMarked
final class LifecycleEngineTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final ManualTime time = new ManualTime(1_760_000_000_000L);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();

    private final Bucket bucket = metadata.given().bucket("b", TestGroup.OWNER);
    private final Partition partition = bucket.partitions().getFirst();
    private final LifecycleTally tally = new LifecycleTally();
    private boolean leads = true;
    private final LifecycleEngine engine = new LifecycleEngine(
            new Calls(metadata, time, new Random(1)),
            new LedGroups(List.of(partition.group()), group -> leads),
            new LifecyclePace(Duration.ofMinutes(1), 1000, LifecycleDay.REAL),
            tally,
            Runnable::run);

    @BeforeEach
    void expireAfterADay() {
        store(rules(1));
    }

    private void store(ByteBuffer document) {
        metadata.execute(new BucketCommand.SetBucketDocument(bucket.id(), DocumentKind.LIFECYCLE, document));
    }

    private int pages() {
        return metadata.calls(ObjectQuery.ListVersions.class).size();
    }

    private static ByteBuffer rules(int days) {
        return LifecycleCodec.encode(new LifecycleRules(
                List.of(TestValues.lifecycleRule(
                        "r", true, false, LifecycleFilter.ALL, new LifecycleRule.Expiration.AfterDays(days), null, 0)),
                false));
    }

    private void put(int count) {
        for (int i = 0; i < count; i++) {
            metadata.given().object(bucket, "k%05d".formatted(i), 1);
        }
    }

    private long objects() {
        return metadata.ask(
                        partition.group(),
                        new GetUsage(new PartitionRef(bucket.id(), partition.id(), partition.epoch())))
                .objects();
    }

    private void runAll() throws Exception {
        while (engine.run() == Step.Progress.MORE) {}
    }

    @Test
    void aPartitionIsWalkedOverOnceADayAndWhenItsRulesChange() throws Exception {
        put(3);
        runAll();
        assertThat(pages()).isEqualTo(1);
        time.advance(Duration.ofMillis(DAY / 1000));
        runAll();
        assertThat(pages()).as("the same day").isEqualTo(1);
        store(rules(1));
        runAll();
        assertThat(pages()).as("other rules").isEqualTo(2);
        time.advance(Duration.ofMillis(DAY));
        runAll();
        assertThat(pages()).as("another day").isEqualTo(3);
        assertThat(objects()).isEqualTo(3);
        time.advance(Duration.ofMillis(DAY));
        runAll();
        assertThat(objects()).isZero();
        assertThat(tally.metrics().value("coffer.lifecycle.objects.expired")).isEqualTo(3);
        assertThat(tally.metrics().value("coffer.lifecycle.scans")).isEqualTo(4);
    }

    @Test
    void aVersionStaysUntilItsDestinationHasIt() throws Exception {
        ReplicationDestination destination = new ReplicationDestination(
                new RemoteBucket("r", "b"),
                ReplicationDestination.Kind.COFFER,
                new ReplicationDestination.Generation(1, false),
                "",
                List.of(ReplicationRule.ofAll("all", "k00000")));
        metadata.execute(new BucketCommand.SetBucketDocument(
                bucket.id(), DocumentKind.SUBSCRIPTIONS, Subscription.encode(List.of(destination.subscription(1)))));
        put(2);
        time.advance(Duration.ofMillis(2 * DAY));
        runAll();
        assertThat(objects()).isEqualTo(1);

        PartitionRef ref = new PartitionRef(bucket.id(), partition.id(), partition.epoch());
        ObjectVersion waiting = metadata.ask(
                        partition.group(),
                        new ObjectQuery.GetObject(ref, "k00000", VersionSelector.LATEST, ByteSelection.NONE))
                .version();
        metadata.execute(
                partition.group(),
                new ReplicaCommand.NoteReceipts(ref, List.of(destination.receiptFor(waiting, null, "")), List.of()));
        time.advance(Duration.ofMillis(DAY));
        runAll();
        assertThat(objects()).isZero();
    }

    @Test
    void aStepRemovesSoMuchAndNoMore() throws Exception {
        put(250);
        time.advance(Duration.ofMillis(2 * DAY));
        long before = objects();
        while (engine.run() == Step.Progress.MORE) {
            assertThat(before - objects()).isLessThanOrEqualTo(LifecycleLimits.REMOVED_PER_STEP);
            before = objects();
        }
        assertThat(objects()).isZero();
    }

    @Test
    void theNextLeaderContinuesBehindTheLastCompleteKey() throws Exception {
        put(2100);
        time.advance(Duration.ofMillis(2 * DAY));
        while (pages() < 2) {
            assertThat(engine.cursor(partition.group()))
                    .as("while the first page has removals left")
                    .matches("\\d+\n(\\d+ \\d+ \\d+ \n)?");
            engine.run();
        }
        String cursor = engine.cursor(partition.group());
        assertThat(cursor)
                .isEqualTo("%d\n%d %d %d 6b3030393938\n"
                        .formatted(
                                time.millis(),
                                partition.id().value(),
                                revision(),
                                LifecycleDay.REAL.of(time.millis())));
        metadata.given().object(bucket, "a", 1);

        LifecycleEngine next = successor(cursor);

        assertThat(metadata.calls(ObjectQuery.ListVersions.class)).hasSize(4);
        assertThat(tally.looked()).as("the key before the cursor is skipped").isEqualTo(2000 + 1100);
        assertThat(objects()).isEqualTo(1);
        assertThat(next.cursor(partition.group())).isEqualTo(LifecycleDay.REAL.after(time.millis(), 0) + "\n");
    }

    @Test
    void aCursorOfOtherRulesIsIgnored() throws Exception {
        put(3);
        time.advance(Duration.ofMillis(2 * DAY));
        successor("1\n%d %d 0 7a\n".formatted(partition.id().value(), revision() + 1));
        assertThat(objects()).isZero();
    }

    private long revision() {
        return metadata.ask(GroupId.SYSTEM, new BucketQuery.GetBucketDocument(bucket.id(), DocumentKind.LIFECYCLE))
                .revision();
    }

    /** Runs a whole pass of another engine. */
    private LifecycleEngine successor(String cursor) throws Exception {
        LifecycleEngine next = new LifecycleEngine(
                new Calls(metadata, time, new Random(2)),
                new LedGroups(List.of(partition.group()), group -> true),
                LifecyclePace.DEFAULT,
                tally,
                Runnable::run);
        next.resume(partition.group(), cursor);
        while (next.run() == Step.Progress.MORE) {}
        return next;
    }

    @Test
    void allPagesAreRead() throws Exception {
        put(2100);
        time.advance(Duration.ofMillis(2 * DAY));
        runAll();
        assertThat(objects()).isZero();
        assertThat(pages()).isEqualTo(3);
        assertThat(tally.metrics().value("coffer.lifecycle.looked")).isEqualTo(2100);
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1100})
    void aVersionThatIsLockedDuringTheWalkDoesNotBecomeCurrent(int count) throws Exception {
        List<ObjectVersion> versions = expireWithAllVersions(count);
        VersionId held = versions.get(1).version();
        metadata.execute(
                partition.group(),
                TestValues.changeVersion(
                        ref(), "k", new VersionSelector.Exact(held), new VersionChange.LegalHold(true)));
        runAll();
        assertThat(versions())
                .extracting(ObjectVersion::version)
                .containsExactly(versions.getFirst().version(), held);

        time.advance(Duration.ofMillis(DAY));
        runAll();
        assertThat(versions()).extracting(ObjectVersion::deleteMarker).containsExactly(true, false, false);
    }

    @Test
    void aVersionUnderAnEventHoldOutlastsItsDuration() throws Exception {
        VersionId held = expireWithAllVersions(3).get(1).version();
        VersionChange hold =
                new VersionChange.Retention(RetentionMode.GOVERNANCE, 0, EventHold.on(new HoldDuration(1, 0)), false);
        metadata.execute(
                partition.group(), TestValues.changeVersion(ref(), "k", new VersionSelector.Exact(held), hold));
        runAll();
        time.advance(Duration.ofMillis(5 * DAY));
        runAll();
        assertThat(versions()).extracting(ObjectVersion::version).contains(held);
    }

    @Test
    void aKeyThatIsWrittenDuringTheWalkKeepsAllVersions() throws Exception {
        expireWithAllVersions(3);
        putVersion();
        runAll();
        assertThat(versions()).hasSize(4);
    }

    @Test
    void anObjectGoesWithTheVersionsOfAllPages() throws Exception {
        expireWithAllVersions(1100);
        runAll();
        assertThat(versions()).isEmpty();
    }

    /** Returns the first page of a key's versions, once a walk has read it and before it has removed any. */
    private List<ObjectVersion> expireWithAllVersions(int count) throws Exception {
        metadata.execute(
                partition.group(),
                new PartitionCommand.ApplySettings(
                        bucket.id(),
                        partition.id(),
                        new PartitionSettings(Versioning.ENABLED, new ObjectLock(true, null), 100)));
        for (int i = 0; i < count; i++) {
            putVersion();
        }
        LifecycleRule rule = new LifecycleRule(
                "r",
                true,
                false,
                LifecycleFilter.ALL,
                new LifecycleRule.Expiration.AfterDays(1),
                null,
                0,
                true,
                List.of());
        store(LifecycleCodec.encode(new LifecycleRules(List.of(rule), false)));
        time.advance(Duration.ofMillis(2 * DAY));
        while (tally.metrics().value("coffer.lifecycle.looked") == 0) {
            engine.run();
        }
        return versions();
    }

    private void putVersion() {
        metadata.execute(
                partition.group(),
                new ObjectCommand.PutObject(
                        ref(),
                        "k",
                        TestGroup.OWNER,
                        TestGroup.ETAG,
                        0,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Inline(ByteBuffer.allocate(0)),
                        WriteCondition.NONE,
                        Versioning.ENABLED));
    }

    private List<ObjectVersion> versions() {
        return metadata
                .ask(partition.group(), new ObjectQuery.ListVersions(ref(), "", "", "", null, 1000, true, null))
                .entries()
                .stream()
                .map(entry -> ((Reply.Entry.Item<ObjectVersion>) entry).value())
                .toList();
    }

    private PartitionRef ref() {
        return new PartitionRef(bucket.id(), partition.id(), partition.epoch());
    }

    @Test
    void whoDoesNotLeadLeavesItAlone() throws Exception {
        put(1);
        time.advance(Duration.ofMillis(2 * DAY));
        leads = false;
        runAll();
        assertThat(pages()).isZero();
        assertThat(objects()).isEqualTo(1);
    }

    @Test
    void whoLosesTheGroupStops() throws Exception {
        put(1500);
        time.advance(Duration.ofMillis(2 * DAY));
        while (objects() == 1500) {
            engine.run();
        }
        leads = false;
        long left = objects();
        runAll();
        assertThat(objects()).isEqualTo(left);
        leads = true;
        runAll();
        assertThat(objects()).isZero();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRuleThatIsWithdrawnInTheMiddleOfAPageRemovesNothingMore(boolean deleted) throws Exception {
        put(2100);
        time.advance(Duration.ofMillis(2 * DAY));
        while (objects() > 1500) {
            engine.run();
        }
        metadata.execute(
                new BucketCommand.SetBucketDocument(bucket.id(), DocumentKind.LIFECYCLE, deleted ? null : rules(9)));
        runAll();
        assertThat(objects()).isEqualTo(1500);
    }

    @Test
    void rulesThatCanNotBeReadAreNotAppliedAndNotReadAgainAllTheTime() throws Exception {
        put(1);
        time.advance(Duration.ofMillis(2 * DAY));
        store(ByteBuffer.wrap(new byte[] {1, 2, 3}));
        runAll();
        runAll();
        assertThat(objects()).isEqualTo(1);
        assertThat(metadata.calls(BucketQuery.GetBucketDocument.class)).hasSize(1);
    }

    /** The store starts with its clock set by so much, writes to its system group as every start does, and scans. */
    private void restart(Duration step) throws Exception {
        time.advance(Duration.ofMinutes(1));
        time.setWallMillis(time.millis() + step.toMillis());
        metadata.changeLeader(GroupId.SYSTEM);
        metadata.changeLeader(partition.group());
        TrustedTime.advanceLockClock(new Calls(metadata, time, new Random(time.millis())).systemGroup());
        runAll();
    }

    private void runFor(int days) throws Exception {
        for (int i = 0; i < days; i++) {
            time.advance(Duration.ofDays(1));
            runAll();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {365, -20_000})
    void startsWithAWrongClockNeitherHastenNorDelayAnExpiry(int errorDays) throws Exception {
        store(rules(30));
        put(1);
        for (int i = 0; i < 2; i++) {
            restart(Duration.ofDays(errorDays));
            runFor(4);
            restart(Duration.ofDays(-errorDays));
        }
        metadata.given().object(bucket, "later", 1);
        runFor(22);
        assertThat(objects()).isEqualTo(2);
        runFor(1);
        assertThat(objects()).isOne();
        runFor(7);
        assertThat(objects()).isOne();
        runFor(1);
        assertThat(objects()).isZero();
    }

    @Test
    void aStoreThatWasSwitchedOffExpiresAfterTheTrialOfItsClock() throws Exception {
        store(rules(90));
        put(1);
        restart(Duration.ofDays(365));
        runFor(6);
        assertThat(objects()).isOne();
        restart(Duration.ofDays(3650));
        metadata.given().object(bucket, "dated ahead", 1);
        runFor(2);
        assertThat(objects()).as("only the first jump has passed its trial").isOne();
    }

    @Test
    void aQuietStoreThatRestartsDailyExpiresOnTime() throws Exception {
        store(rules(3));
        put(1);
        for (int day = 0; day < 4; day++) {
            assertThat(objects()).isOne();
            WindowKeeper keeper = new WindowKeeper(
                    new Calls(metadata, time, new Random(-time.millis())),
                    new LedGroups(List.of(GroupId.SYSTEM), group -> true));
            for (int i = 0; i < 48; i++) {
                time.advance(Duration.ofMinutes(30));
                keeper.run();
            }
            restart(Duration.ZERO);
        }
        assertThat(objects()).isZero();
    }

    private void bucketWithRule(String name, int objects, int days) {
        Bucket other = metadata.given().bucket(name, TestGroup.OWNER);
        metadata.execute(new BucketCommand.SetBucketDocument(other.id(), DocumentKind.LIFECYCLE, rules(days)));
        for (int i = 0; i < objects; i++) {
            metadata.given().object(other, "k" + i, 1);
        }
    }

    private long expired() {
        return tally.metrics().value("coffer.lifecycle.objects.expired");
    }

    @Test
    void aSmallBucketDoesNotWaitForLargeOnes() throws Exception {
        for (int i = 0; i < 5; i++) {
            bucketWithRule("a" + i, 1000, 1);
        }
        put(1);
        time.advance(Duration.ofDays(2));
        while (objects() > 0) {
            engine.run();
        }
        assertThat(expired()).isLessThan(500);
    }

    @Test
    void readingGoesOnWhileRemovalsKeepTheirRate() throws Exception {
        put(3000);
        bucketWithRule("kept", 10_000, 9);
        time.advance(Duration.ofDays(2));
        long began = time.millis();
        while (engine.pause().isZero()) {
            engine.run();
        }
        assertThat(tally.metrics().value("coffer.lifecycle.scans"))
                .as("before the first pause")
                .isOne();
        do {
            assertThat(expired()).isLessThanOrEqualTo(1100 + time.millis() - began);
            time.advance(engine.pause());
        } while (engine.run() == Step.Progress.MORE);
        assertThat(objects()).isZero();

        long looked = tally.looked();
        successor(engine.cursor(partition.group()));
        assertThat(tally.looked()).as("a successor skips the large bucket").isEqualTo(looked);
    }

    @Test
    void latenessSurvivesAChangeOfLeaderAndEndsWithTheScan() throws Exception {
        put(250);
        runAll();
        long deadline = LifecycleDay.REAL.after(time.millis(), 1);
        time.advance(Duration.ofMillis(deadline - time.millis()).plusHours(5));
        assertThat(engine.lateness()).as("without a step").isEqualTo(Duration.ofHours(5));

        engine.resume(partition.group(), engine.cursor(partition.group()));
        engine.run();
        assertThat(engine.lateness()).isEqualTo(Duration.ofHours(5));
        runAll();
        assertThat(engine.lateness()).isNegative();
    }

    @Test
    void aScanThatIsAlwaysRefusedBecomesLate() throws Exception {
        metadata.lose(partition.group());
        runAll();
        time.advance(Duration.ofDays(3));
        runAll();
        assertThat(engine.lateness()).isEqualTo(Duration.ofDays(2));
    }
}
