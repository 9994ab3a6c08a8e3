package io.coffer.metaserver.background.bucket;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class BucketFinisherTest {
    private static final GroupId ONE = new GroupId(1);
    private static final GroupId TWO = new GroupId(2);
    private static final Partition LOW = new Partition(new PartitionId(1), "", "m", ONE, 1);
    private static final Partition HIGH = new Partition(new PartitionId(2), "m", "", TWO, 1);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(time, 2);

    private final MemoryMetadata metadata = cluster.metadata;
    private final BucketFinisher finisher = new BucketFinisher(cluster.calls(), cluster.groups, time);

    private Bucket bucket(Bucket.State state) {
        Bucket bucket = TestValues.bucket(
                new BucketId(1),
                "b",
                new AccountId("000000000001"),
                "us-east-1",
                time.millis(),
                state,
                Versioning.UNVERSIONED,
                "",
                List.of(LOW, HIGH));
        if (state == Bucket.State.CREATING) {
            metadata.given().unopenedBucket(bucket);
            return bucket;
        }
        return metadata.given().bucket(bucket);
    }

    private void lookTwice() throws Exception {
        while (finisher.run() == Step.Progress.MORE) {}
        time.advance(Duration.ofMinutes(1));
        while (finisher.run() == Step.Progress.MORE) {}
    }

    @Test
    void aCreationThatWasLeftIsFinished() throws Exception {
        bucket(Bucket.State.CREATING);
        lookTwice();
        assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.ACTIVE);
        assertThat(cluster.isOpen(LOW)).isTrue();
        assertThat(cluster.isOpen(HIGH)).isTrue();
    }

    @Test
    void aCreationUnderWayIsLeftAlone() throws Exception {
        bucket(Bucket.State.CREATING);
        finisher.run();
        time.advance(Duration.ofSeconds(59));
        finisher.run();
        assertThat(metadata.commands()).isEmpty();
        assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.CREATING);
    }

    @Test
    void aDeletionThatWasLeftIsFinished() throws Exception {
        metadata.execute(
                ONE,
                new PartitionCommand.ClosePartition(
                        bucket(Bucket.State.DELETING).id(), LOW.id()));
        lookTwice();
        assertThat(cluster.buckets()).isEmpty();
        assertThat(cluster.isOpen(HIGH)).isFalse();
    }

    @Test
    void aDeletionOfABucketWithSomethingInItIsTakenBack() throws Exception {
        bucket(Bucket.State.DELETING);
        // The gateway had closed the second partition when it was killed.
        metadata.execute(
                TWO, new PartitionCommand.ClosePartition(metadata.bucket("b").id(), HIGH.id()));
        metadata.given().object(metadata.bucket("b"), "a", 1);
        lookTwice();
        assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.ACTIVE);
        assertThat(cluster.isOpen(LOW)).isTrue();
        assertThat(cluster.isOpen(HIGH)).isTrue();
    }

    @Test
    @Tag(Suite.STORAGE)
    void aPurgeOfMoreThanOneAnswerHoldsIsNoOrdinaryDeletion() throws Exception {
        bucket(Bucket.State.DELETING);
        metadata.given().object(metadata.bucket("b"), "a", 1);
        for (int i = 0; i < BucketJobLimits.MAX_PURGES; i++) {
            Bucket other = TestValues.bucket(
                    new BucketId(100 + i),
                    "other-" + i,
                    new AccountId("000000000001"),
                    "us-east-1",
                    time.millis(),
                    Bucket.State.DELETING,
                    Versioning.UNVERSIONED,
                    "",
                    List.of());
            metadata.given().bucket(other);
            metadata.execute(new BucketCommand.BeginPurge(other.id()));
        }
        lookTwice();
        assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.DELETING);
    }

    @Test
    void settingsThatNotEveryPartitionHasAreToldToAll() throws Exception {
        BucketId id = bucket(Bucket.State.ACTIVE).id();
        metadata.execute(new BucketCommand.SetBucketSetting(id, new BucketSetting.Versions(Versioning.ENABLED), false));
        PartitionSettings told = metadata.bucket("b").settings().partition();
        // The gateway was killed behind the first partition.
        metadata.execute(ONE, new PartitionCommand.ApplySettings(id, LOW.id(), told));
        lookTwice();
        assertThat(metadata.partition(LOW).orElseThrow().settings()).isEqualTo(told);
        assertThat(metadata.partition(HIGH).orElseThrow().settings()).isEqualTo(told);
        assertThat(metadata.bucket("b").settings().isPending()).isFalse();
        metadata.forgetCalls();
        lookTwice();
        assertThat(metadata.commands()).isEmpty();
    }

    @Test
    void theMinuteCountsFromTheStateThatWasSeen() throws Exception {
        bucket(Bucket.State.CREATING);
        finisher.run();
        time.advance(Duration.ofSeconds(40));
        bucket(Bucket.State.DELETING);
        finisher.run();
        time.advance(Duration.ofSeconds(40));
        finisher.run();
        assertThat(cluster.buckets()).isNotEmpty();
        time.advance(Duration.ofSeconds(20));
        finisher.run();
        assertThat(cluster.buckets()).isEmpty();
    }

    @Test
    void aCrashBetweenAnyTwoCallsIsMadeGoodByTheNextPass() throws Exception {
        for (int failing = 0; failing < 12; failing++) {
            cluster.loseMetadata();
            bucket(Bucket.State.CREATING);
            BucketFinisher crashing = new BucketFinisher(cluster.calls(), cluster.groups, time);
            crashing.run();
            time.advance(Duration.ofMinutes(1));
            cluster.crashAt(failing);
            try {
                crashing.run();
            } catch (io.coffer.common.metadata.MetadataUnavailableException e) {
                // the crash
            }
            metadata.intercept(Interceptor.NONE);
            BucketFinisher next = new BucketFinisher(cluster.calls(), cluster.groups, time);
            next.run();
            time.advance(Duration.ofMinutes(1));
            next.run();
            assertThat(metadata.bucket("b").state()).isEqualTo(Bucket.State.ACTIVE);
        }
    }

    @Test
    void onlyTheLeaderFinishes() throws Exception {
        bucket(Bucket.State.CREATING);
        cluster.leads = group -> !group.isSystem();
        lookTwice();
        assertThat(metadata.commands()).isEmpty();
    }
}
