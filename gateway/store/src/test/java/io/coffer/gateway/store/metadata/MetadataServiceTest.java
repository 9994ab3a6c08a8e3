package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.RequestId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.memory.MetadataCall;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetadataServiceTest {

    @AutoClose
    private final MemoryMetadata client = new MemoryMetadata(WallClock.SYSTEM);

    private final Random random = new Random(1);

    /** With a deadline that no busy machine reaches. */
    private final MetadataService service =
            new MetadataService(client, InstantSource.system(), () -> random, Duration.ofMinutes(1));

    private final MetadataService hasty =
            new MetadataService(client, InstantSource.system(), () -> random, Duration.ofMillis(300));

    @Test
    void aCommandThatFoundNoLeaderIsRepeatedUnderTheSameRequestId() throws Exception {
        client.intercept(Interceptor.unavailable().times(2));
        service.submit(new ClusterCommand.DeleteToken("k"));
        assertThat(requests()).hasSize(3).containsOnly(requests().getFirst());
    }

    @Test
    void theLockClockStandsUntilItIsAdvancedAndThatChangesNoValue() throws Exception {
        ManualTime time = new ManualTime(1_000_000);
        try (MemoryMetadata timed = new MemoryMetadata(time)) {
            MetadataService metadata =
                    new MetadataService(timed, InstantSource.system(), () -> random, Duration.ofMinutes(1));
            NamedValue<String, RequestException> approvals = NamedValue.ofText(metadata, ValueNames.APPROVALS);
            metadata.advanceLockClock();
            assertThat(timed.document(ValueNames.APPROVALS)).isEmpty();
            NamedValue.Stored<String> stored = approvals.update(_ -> "kept");
            LockTime before = metadata.lastLockTime();

            time.advance(Duration.ofHours(1));
            assertThat(metadata.lastLockTime()).isEqualTo(before);

            LockTime after =
                    new LockTime(before.lockMillis() + Duration.ofHours(1).toMillis(), time.millis());
            assertThat(metadata.advanceLockClock()).isEqualTo(after);
            assertThat(metadata.lastLockTime()).isEqualTo(after);
            assertThat(approvals.read()).isEqualTo(stored);
        }
    }

    @Test
    void twoCommandsHaveTwoRequestIds() throws Exception {
        service.submit(new ClusterCommand.DeleteToken("k"));
        service.submit(new ClusterCommand.DeleteToken("k"));
        assertThat(requests()).doesNotHaveDuplicates();
    }

    @Test
    void withoutALeaderTheAnswerIs503InsideTheDeadline() {
        client.intercept(Interceptor.failing(new MetadataUnavailableException("no leader", null)));
        assertThatThrownBy(() -> hasty.submit(new ClusterCommand.DeleteToken("k")))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SERVICE_UNAVAILABLE));
    }

    @Test
    void aStoreThatIsReplacedWaitsForNoLeader() {
        client.intercept(Interceptor.unavailable().times(1));
        service.stopWaiting();
        assertThatThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("k")))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SERVICE_UNAVAILABLE));
    }

    @Test
    void aRequestThatWaitedInVainWaitsBrieflyUntilItIsAnswered() {
        Duration deadline = Duration.ofSeconds(10);
        RequestDeadline.during(() -> {
            client.intercept(Interceptor.unavailable());
            assertThatThrownBy(() -> hasty.submit(new ClusterCommand.DeleteToken("k")))
                    .isInstanceOf(RequestException.class);
            assertThat(RequestDeadline.of(deadline)).hasSeconds(1);

            client.intercept(Interceptor.NONE);
            assertThatNoException().isThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("k")));
            assertThat(RequestDeadline.of(deadline)).isEqualTo(deadline);
        });
    }

    @Test
    void overloadIsAnswered503SlowDownLongBeforeTheDeadline() {
        client.intercept(Interceptor.failing(MetadataUnavailableException.overloaded("too many")));
        assertThatThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("k")))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.SLOW_DOWN));
        assertThat(requests()).hasSize(4).containsOnly(requests().getFirst());
    }

    @Test
    void aFullDiskIsNoReasonToComeBackWhereThereIsNoOtherMetaserver() {
        client.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "5 bytes are free")));
        assertThat(fullDisk()).isEqualTo(RequestError.SLOW_DOWN);
        client.setOfOneProcess(true);
        assertThat(fullDisk()).isEqualTo(RequestError.INSUFFICIENT_STORAGE);
    }

    @Test
    void aRequestWaitsWhileALeaderWithAFullDiskHandsItsGroupOver() {
        client.intercept(
                Interceptor.failing(new RefusedException(Refusal.NO_SPACE)).times(1));

        RequestDeadline.during(() -> assertThatCode(() -> service.submit(new ClusterCommand.DeleteToken("k")))
                .doesNotThrowAnyException());

        assertThat(requests()).hasSize(2).containsOnly(requests().getFirst());
    }

    @Test
    void aGroupThatStaysFullIsNotWaitedForUntilItHasHadRoom() {
        FullLeaders leaders = new FullLeaders();
        long second = Duration.ofSeconds(1).toNanos();

        assertThat(leaders.mayHandOver(GroupId.SYSTEM, 0)).isTrue();
        assertThat(leaders.mayHandOver(GroupId.SYSTEM, 3 * second)).isTrue();
        assertThat(leaders.mayHandOver(GroupId.SYSTEM, 5 * second)).isFalse();
        assertThat(leaders.mayHandOver(new GroupId(1), 5 * second)).isTrue();
        assertThat(leaders.mayHandOver(GroupId.SYSTEM, 64 * second)).isFalse();
        assertThat(leaders.mayHandOver(GroupId.SYSTEM, 125 * second)).isTrue();
    }

    private RequestError fullDisk() {
        try {
            service.submit(new ClusterCommand.DeleteToken("k"));
            throw new AssertionError("it was done");
        } catch (RefusedException e) {
            RequestException told = Refusals.toS3(e);
            assertThat(told.getMessage()).contains("full");
            assertThat(told.why()).isEqualTo("5 bytes are free");
            return told.error();
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aVersionIsReadUntilTheClusterHasReachedIt() throws Exception {
        int newest = KnownVersions.OWN.newest();
        assertThat(service.hasReached(newest)).isFalse();

        client.upgraded();
        assertThat(service.hasReached(newest)).isTrue();
        client.forgetCalls();
        assertThat(service.hasReached(newest)).isTrue();
        assertThat(client.calls())
                .as("a version that was reached is remembered")
                .isEmpty();
    }

    @Test
    void aBucketGroupIsGivenTimeToReachTheClustersVersion() throws Exception {
        client.intercept(Interceptor.failing(new RefusedException(Refusal.VERSION_TOO_LOW))
                .times(3));
        assertThatThrownBy(() -> service.submit(new ClusterCommand.RaiseClusterVersion(2)))
                .isInstanceOf(RefusedException.class);
        assertThat(service.metrics().value("coffer.metadata.calls.repeated"))
                .as("of the system group, whose refusal is for the operator")
                .isZero();

        service.submit(new GroupId(1), new RaiseGroupVersion(2));
        assertThat(service.metrics().value("coffer.metadata.calls.repeated")).isEqualTo(2);
    }

    @Test
    void overloadThatPassesIsNotSeen() throws Exception {
        client.intercept(Interceptor.failing(MetadataUnavailableException.overloaded("too many"))
                .times(2));
        service.submit(new ClusterCommand.DeleteToken("k"));
        assertThat(requests()).hasSize(3);
    }

    @Test
    void aMissingLeaderIsWaitedForLongerThanAnOverloadedOne() throws Exception {
        client.intercept(Interceptor.unavailable().times(5));
        service.submit(new ClusterCommand.DeleteToken("k"));
        assertThat(requests()).hasSize(6);
    }

    @Test
    void aCallThatNeverReturnsIsGivenUpAtTheDeadline() {
        client.intercept(Interceptor.silent());
        assertThatThrownBy(() -> hasty.query(new AccountQuery.ListAccounts())).isInstanceOf(RequestException.class);
    }

    @Test
    void aRefusalIsNotRepeated() {
        assertThatThrownBy(() -> service.submit(new AccountCommand.DeleteAccessKey("unknown")))
                .isInstanceOf(RefusedException.class);
        assertThat(requests()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({"NO_SPACE, SLOW_DOWN", "REQUEST_TOO_OLD, SERVICE_UNAVAILABLE"})
    void aRepeatThatIsRefusedBeforeTheRulesLeavesTheFirstAttemptInDoubt(Refusal refusal, RequestError told) {
        Interceptor refusing = Interceptor.failing(new RefusedException(refusal));
        client.intercept(refusing);
        assertThatThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("k")))
                .isInstanceOf(RefusedException.class);
        client.intercept(Interceptor.unavailable().times(1).andThen(refusing));
        assertThatThrownBy(() -> service.submit(new ClusterCommand.DeleteToken("k")))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(told));
    }

    @Test
    void aKeyIsRoutedToTheGroupOfItsPartition() throws Exception {
        Bucket bucket =
                bucket(1, partition(1, "", "m", 1, 1), partition(2, "m", "t", 2, 1), partition(3, "t", "", 3, 1));
        for (var expected : List.of(
                List.of("", 1),
                List.of("a", 1),
                List.of("lzz", 1),
                List.of("m", 2),
                List.of("szz", 2),
                List.of("t", 3),
                List.of("😀", 3))) {
            assertThat(MetadataService.partitionOf(bucket, (String) expected.get(0))
                            .group())
                    .isEqualTo(new GroupId((Integer) expected.get(1)));
        }
        client.given().bucket(bucket);
        service.query(bucket, "n", GetUsage::new);
        assertThat(groups()).containsExactly(new GroupId(2));
    }

    @Test
    void aPartitionThatMovedIsFollowed() throws Exception {
        Bucket stale = bucket(1, partition(1, "", "", 1, 1));
        client.given().bucket(bucket(1, partition(1, "", "", 5, 2)));
        service.submit(
                stale,
                "k",
                ref -> new UploadCommand.CreateUpload(
                        ref,
                        "k",
                        new UploadId(1, 1),
                        stale.owner(),
                        stale.owner(),
                        ObjectAttributes.EMPTY,
                        null,
                        null));
        assertThat(groups()).containsExactly(new GroupId(1), GroupId.SYSTEM, new GroupId(5));
    }

    @Test
    void aBucketThatWasDeletedAndMadeAgainIsNotFollowed() {
        Bucket stale = bucket(1, partition(1, "", "", 1, 1));
        client.given().bucket(bucket(2, partition(9, "", "", 1, 1)));
        assertThatThrownBy(() -> service.query(stale, "k", GetUsage::new))
                .isInstanceOfSatisfying(
                        RequestException.class, e -> assertThat(e.error()).isEqualTo(RequestError.NO_SUCH_BUCKET));
    }

    private static Bucket bucket(long id, Partition... partitions) {
        return TestValues.bucket(
                new BucketId(id),
                "bucket",
                new AccountId("000000000001"),
                "us-east-1",
                0,
                Bucket.State.ACTIVE,
                Versioning.UNVERSIONED,
                "",
                List.of(partitions));
    }

    private static Partition partition(long id, String start, String end, int group, long epoch) {
        return new Partition(new PartitionId(id), start, end, new GroupId(group), epoch);
    }

    private List<RequestId> requests() {
        return client.calls().stream().map(MetadataCall::request).toList();
    }

    private List<GroupId> groups() {
        return client.calls().stream().map(MetadataCall::group).toList();
    }
}
