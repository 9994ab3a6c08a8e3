package io.coffer.metaserver.background.bucket;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class BucketPurgerTest {
    private static final GroupId ONE = new GroupId(1);
    private static final GroupId TWO = new GroupId(2);
    private static final Partition LOW = new Partition(new PartitionId(1), "", "m", ONE, 1);
    private static final Partition HIGH = new Partition(new PartitionId(2), "m", "", TWO, 1);
    private static final BucketId BUCKET = new BucketId(1);
    private static final VersionLock HELD = VersionLock.NONE.withHold(true);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 2);

    private final MemoryMetadata metadata = cluster.metadata;

    @BeforeEach
    void fill() {
        Bucket bucket = TestValues.bucket(
                BUCKET,
                "b",
                new AccountId("000000000001"),
                "us-east-1",
                time.millis(),
                Bucket.State.ACTIVE,
                "",
                List.of(LOW, HIGH),
                BucketSettings.of(Versioning.ENABLED)
                        .with(new BucketSetting.Locks(new ObjectLock(true, null)))
                        .asFirst());
        metadata.given().bucket(bucket);
        put("a", 500, VersionLock.NONE);
        put("x", 300, VersionLock.NONE);
        metadata.execute(new BucketCommand.BeginPurge(BUCKET));
    }

    /** Objects of ten bytes each. */
    private void put(String prefix, int count, VersionLock lock) {
        for (int i = 0; i < count; i++) {
            metadata.given()
                    .object(
                            metadata.bucket("b"),
                            prefix + i,
                            new Payload.Inline(ByteBuffer.allocate(10)),
                            ObjectAttributes.EMPTY.withLock(lock));
        }
    }

    private List<Purge> purges() {
        return metadata.ask(new BucketQuery.ListPurges()).purges();
    }

    private BucketPurger purger() {
        return new BucketPurger(cluster.calls(), cluster.groups, time);
    }

    private static int run(BucketPurger purger) throws Exception {
        int steps = 0;
        while (purger.run() == Step.Progress.MORE) {
            steps++;
        }
        return steps;
    }

    @Test
    void aBucketIsEmptiedInBoundedStepsAndDeleted() throws Exception {
        assertThat(run(purger())).isEqualTo(5 + 3 + 1);
        assertThat(cluster.buckets()).isEmpty();
        assertThat(purges()).isEmpty();
        assertThat(metadata.commands().stream()
                        .filter(ObjectCommand.PurgePartition.class::isInstance)
                        .map(ObjectCommand.PurgePartition.class::cast))
                .allMatch(purge -> purge.maxVersions() == BucketJobLimits.PURGED_PER_STEP);
    }

    @Test
    void aBucketWithSomethingLockedStaysWithThatAlone() throws Exception {
        put("y", 2, VersionLock.NONE.withRetention(RetentionMode.GOVERNANCE, 0, EventHold.on(new HoldDuration(1, 0))));
        put("z", 5, HELD);
        run(purger());
        assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.ACTIVE);
        assertThat(cluster.isOpen(LOW)).isTrue();
        assertThat(cluster.isOpen(HIGH)).isTrue();
        Purge purge = purges().getFirst();
        assertThat(purge.ended()).isTrue();
        assertThat(purge.versions()).isEqualTo(800);
        assertThat(purge.kept()).isEqualTo(7);
        metadata.forgetCalls();
        assertThat(purger().run()).isEqualTo(Step.Progress.DONE);
        assertThat(metadata.commands()).isEmpty();
    }

    @Test
    void howFarItIsIsNotedNowAndThenAndCarriedOnByTheNextLeader() throws Exception {
        put("b", 1, HELD);
        BucketPurger first = purger();
        first.run();
        assertThat(metadata.commands()).noneMatch(BucketCommand.NotePurge.class::isInstance);
        time.advance(BucketJobLimits.PURGE_NOTED_EVERY);
        first.run();
        assertThat(purges().getFirst().versions()).isEqualTo(200);
        cluster.leads = group -> false;
        assertThat(first.run()).isEqualTo(Step.Progress.DONE);
        cluster.leads = group -> true;

        run(purger());
        assertThat(purges().getFirst().versions()).isEqualTo(800);
        assertThat(purges().getFirst().bytes()).isEqualTo(8000);
    }

    @Test
    void aFrozenLeaderDoesNotEmptyABucketThatItsSuccessorHasReopened() throws Exception {
        put("z", 1, HELD);
        BucketPurger frozen = purger();
        frozen.run();
        run(purger());
        put("c", 5, VersionLock.NONE);

        run(frozen);

        assertThat(cluster.isOpen(LOW)).isTrue();
        assertThat(metadata.ask(ONE, new GetUsage(new PartitionRef(BUCKET, LOW.id(), 1)))
                        .versions())
                .isEqualTo(5);
    }

    @Test
    void aCommandThatArrivesAfterItsPurgeHasEndedDeletesNothing() throws Exception {
        put("z", 1, HELD);
        run(purger());
        ObjectCommand.PurgePartition late = metadata.commands().stream()
                .filter(ObjectCommand.PurgePartition.class::isInstance)
                .map(ObjectCommand.PurgePartition.class::cast)
                .findFirst()
                .orElseThrow();
        put("c", 5, VersionLock.NONE);

        assertThatThrownBy(() -> cluster.calls().submit(ONE, late)).hasMessageContaining("this purge has ended");
        assertThat(metadata.ask(ONE, new GetUsage(new PartitionRef(BUCKET, LOW.id(), 1)))
                        .versions())
                .isEqualTo(5);

        time.advance(Duration.ofSeconds(1));
        metadata.execute(new BucketCommand.BeginPurge(BUCKET));
        run(purger());
        assertThat(purges().getFirst().versions()).as("a later purge works").isEqualTo(5);
    }

    @Test
    @Tag(Suite.STORAGE)
    @Tag(Suite.CI)
    void aCrashBetweenAnyTwoCallsIsRecovered() throws Exception {
        for (int failing = 0; failing < 48; failing++) {
            cluster.loseMetadata();
            fill();
            put("b", failing % 3, HELD);
            cluster.crashAt(failing);
            try {
                run(purger());
            } catch (MetadataUnavailableException e) {
                // the crash
            }
            metadata.intercept(Interceptor.NONE);
            run(purger());
            if (failing % 3 == 0) {
                assertThat(cluster.buckets()).isEmpty();
            } else {
                assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.ACTIVE);
                assertThat(cluster.isOpen(LOW)).isTrue();
            }
            // A closed partition answers no query.
            metadata.execute(ONE, TestValues.reopenPartition(BUCKET, LOW.id()));
            assertThat(metadata.ask(ONE, new GetUsage(new PartitionRef(BUCKET, LOW.id(), 1)))
                            .versions())
                    .as("only what is locked is left")
                    .isEqualTo(failing % 3);
        }
    }

    @Test
    void theFinisherLeavesAPurgeAlone() throws Exception {
        BucketFinisher finisher = new BucketFinisher(cluster.calls(), cluster.groups, time);
        finisher.run();
        time.advance(Duration.ofMinutes(2));
        finisher.run();
        assertThat(metadata.commands()).isEmpty();
    }
}
