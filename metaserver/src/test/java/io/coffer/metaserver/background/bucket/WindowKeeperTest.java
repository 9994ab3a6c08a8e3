package io.coffer.metaserver.background.bucket;

import static io.coffer.metaserver.machine.TestGroup.OWNER;
import static io.coffer.metaserver.machine.TestGroup.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.GroupId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.group.SplitClients;
import io.coffer.metaserver.background.reclaim.PartReleaser;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.LedGroups;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The windows, views and deleted buckets of the system group, with the jobs that end them. */
final class WindowKeeperTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    final MemoryCluster cluster = new MemoryCluster(time, 1);

    final MemoryMetadata metadata = cluster.metadata;
    final Groups groups = LedGroups.of(TestGroup.GROUP);
    Bucket bucket;
    long moment;

    @BeforeEach
    void writeUnderAWindow() throws Exception {
        cluster.found();
        bucket = metadata.given().bucket("backups", OWNER);
        change(new WindowCommand.SetWindow(bucket.id(), 10 * DAY));
        metadata.given().object(bucket, "key", 5);
        moment = history().clockMicros();
    }

    private Bucket change(WindowCommand command) throws Exception {
        Bucket changed = metadata.execute(command).bucket();
        BucketFinisher.applySettings(cluster.calls(), changed);
        return changed;
    }

    private PartitionRef ref() {
        return SplitClients.ref(bucket, bucket.partitions().getFirst());
    }

    private HistoryReply history() {
        return metadata.ask(TestGroup.GROUP, new HistoryQuery.GetHistory(ref()));
    }

    private void passDays(int days) throws Exception {
        time.advance(Duration.ofDays(days));
        for (int i = 0; i < 2; i++) {
            new WindowKeeper(cluster.calls(), groups).run();
            new PartReleaser(cluster.calls(), groups).run();
        }
    }

    private void deleteByForce() throws Exception {
        metadata.execute(new BucketCommand.BeginPurge(bucket.id()));
        Step purger = new BucketPurger(cluster.calls(), groups, time);
        while (purger.run() == Step.Progress.MORE) {}
    }

    private long days() {
        return metadata.bucket("backups").window().lengthMillis() / DAY;
    }

    private List<String> names(boolean views, boolean deleted) {
        return metadata.ask(new BucketQuery.ListBuckets(OWNER, "", "", "", 10, views, deleted)).buckets().stream()
                .map(Bucket::name)
                .toList();
    }

    private @Nullable Refusal refusalOf(SystemGroupCommand<?> command) {
        return refusal(() -> metadata.attempt(GroupId.SYSTEM, command));
    }

    @Test
    void eachShorterWindowWaitsForThePresentOne() throws Exception {
        change(new WindowCommand.SetWindow(bucket.id(), 9 * DAY));
        passDays(9);
        change(new WindowCommand.SetWindow(bucket.id(), 0));
        passDays(10);
        assertThat(days()).isEqualTo(10);

        passDays(1);
        assertThat(days()).isZero();
        assertThat(history().earliestMicros()).isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void thePresentLengthCancelsTheWait() throws Exception {
        change(new WindowCommand.SetWindow(bucket.id(), 0));
        change(new WindowCommand.SetWindow(bucket.id(), 10 * DAY));
        passDays(30);

        assertThat(days()).isEqualTo(10);
    }

    @Test
    void timeThatNoLeaderHasMeasuredEndsNoWait() throws Exception {
        change(new WindowCommand.SetWindow(bucket.id(), 0));
        metadata.changeLeader(GroupId.SYSTEM);
        passDays(365);

        assertThat(days()).isEqualTo(10);
    }

    @Test
    void aDeletedBucketStaysForItsWindowAndItsViews() throws Exception {
        deleteByForce();
        change(new WindowCommand.CreateView(bucket.id(), "friday", moment, 20 * DAY));
        assertThat(names(false, false)).isEmpty();
        assertThat(refusalOf(new BucketCommand.BeginPurge(bucket.id()))).isEqualTo(Refusal.NO_SUCH_BUCKET);
        assertThat(refusalOf(new AccountCommand.DeleteAccount(OWNER))).isEqualTo(Refusal.ACCOUNT_NOT_EMPTY);

        passDays(19);
        assertThat(names(true, true)).containsExactly("backups~1", "friday");
        assertThat(history().keptBytes()).isEqualTo(5);
        assertThat(refusalOf(new WindowCommand.CreateView(bucket.id(), "longer", moment, DAY)))
                .isEqualTo(Refusal.OUTSIDE_WINDOW);

        passDays(2);
        assertThat(names(true, true)).isEmpty();
        assertThat(history().keptBytes()).isZero();
        assertThat(refusalOf(new AccountCommand.DeleteAccount(OWNER))).isNull();
    }

    @Test
    void aDeletedBucketFreesItsNameAndAViewTakesOne() throws Exception {
        deleteByForce();
        metadata.given().bucket("backups", OWNER);
        change(new WindowCommand.CreateView(bucket.id(), "friday", moment, DAY));

        assertThat(refusalOf(new WindowCommand.UndeleteBucket(bucket.id()))).isEqualTo(Refusal.BUCKET_EXISTS);
        assertThat(refusalOf(new WindowCommand.CreateView(bucket.id(), "Backups", moment, DAY)))
                .isEqualTo(Refusal.BUCKET_EXISTS);
        assertThat(refusalOf(TestValues.createBucket("friday", "friday", OWNER, "us-east-1", "", BucketSettings.UNSET)))
                .isEqualTo(Refusal.BUCKET_OWNED_BY_YOU);
    }

    @Test
    void theLateCommandsOfADeletionSpareTheBucketThatWasBroughtBack() throws Exception {
        long begun = time.millis();
        deleteByForce();
        passDays(1);
        change(new WindowCommand.UndeleteBucket(bucket.id()));

        for (Command<?> late : List.of(
                new PartitionCommand.ClosePartition(bucket.id(), ref().partition()),
                new ObjectCommand.PurgePartition(bucket.id(), ref().partition(), Query.BEGIN, 10, begun))) {
            assertThat(refusal(() -> metadata.attempt(TestGroup.GROUP, late))).isNotNull();
        }
        metadata.given().object(bucket, "again", 1);
        passDays(30);
        assertThat(days()).isEqualTo(10);

        deleteByForce();
        assertThat(names(false, true)).containsExactly("backups~1");
    }

    @Test
    void aBucketOutlivesItsDeletionUntilItsPartitionsKnowThatTheLastViewHasEnded() throws Exception {
        change(new WindowCommand.CreateView(bucket.id(), "friday", moment, 20 * DAY));
        change(new WindowCommand.SetWindow(bucket.id(), 0));
        passDays(11);
        metadata.execute(new WindowCommand.DeleteView(bucket.id(), "friday"));
        deleteByForce();
        passDays(1);

        assertThat(names(true, true)).isEmpty();
        assertThat(history().keptVersions()).isZero();
    }
}
