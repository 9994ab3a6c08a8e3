package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.unit.DataSize;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.Interceptor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The bucket "photos" has more rows than a group may have. */
final class AutomaticCutTest extends SplitterFixture {
    private Bucket bucket;
    private GroupId group;

    private void fill() {
        limits = new SplitLimits(5, DataSize.parse("1 GiB"), Long.MAX_VALUE, Duration.ZERO);
        bucket = metadata.given().bucket("photos", TestGroup.OWNER);
        group = bucket.partitions().getFirst().group();
        List.of("a", "b", "c", "x", "y", "z").forEach(key -> metadata.given().object(bucket, key, 1));
    }

    private void upgradeAndFill() {
        upgrade();
        fill();
    }

    private PartitionRef first() {
        return SplitClients.ref(bucket, metadata.bucket("photos").partitions().getFirst());
    }

    private void rename() {
        metadata.execute(group, SplitClients.renaming(first(), "a", "a2"));
    }

    private void compose(String source, String key) {
        metadata.execute(group, SplitClients.composing(first(), source, key, Versioning.UNVERSIONED));
    }

    private void put(DocumentKind kind) {
        metadata.execute(new BucketCommand.SetBucketDocument(bucket.id(), kind, ByteBuffer.allocate(0)));
    }

    /** Each call is the term of a new leader. */
    private int partitionsAfterAWhile() throws Exception {
        runFor(splitter(Runnable::run), Duration.ofSeconds(40));
        return metadata.bucket("photos").partitions().size();
    }

    private List<OutgrownGroups.Entry> outgrown() throws Exception {
        return OutgrownGroups.in(cluster.calls().systemGroup()).read().value().entries();
    }

    private void assertOutgrown(OutgrownGroups.Limit limit) throws Exception {
        assertThat(outgrown()).containsExactly(new OutgrownGroups.Entry(group, bucket.id(), limit));
    }

    @Test
    void aBucketWithoutRenamesIsCut() throws Exception {
        upgradeAndFill();
        compose("a", "a");
        assertThatThrownBy(() -> metadata.attempt(group, SplitClients.renaming(first(), "missing", "b")))
                .isInstanceOf(RefusedException.class);

        assertThat(partitionsAfterAWhile()).isEqualTo(2);
        assertThat(outgrown()).isEmpty();
    }

    @Test
    void aBucketWithRenamesIsReportedUntilItsOwnerAgrees() throws Exception {
        upgradeAndFill();
        rename();

        assertThat(partitionsAfterAWhile()).isOne();
        assertOutgrown(OutgrownGroups.Limit.SIZE);
        assertThat(metadata.calls(SplitCommand.class)).isEmpty();

        put(DocumentKind.CUTS_ALLOWED);
        assertThat(partitionsAfterAWhile()).isEqualTo(2);
        assertThat(outgrown()).isEmpty();
    }

    @Test
    void aCompositionCountsAsARename() throws Exception {
        upgradeAndFill();
        compose("a", "z");

        assertThat(partitionsAfterAWhile()).isOne();
    }

    @Test
    void aBucketThatIsKeptWholeIsReportedDespiteAnEarlierConsent() throws Exception {
        upgradeAndFill();
        put(DocumentKind.CUTS_ALLOWED);
        put(DocumentKind.KEEP_WHOLE);

        assertThat(partitionsAfterAWhile()).isOne();
        assertOutgrown(OutgrownGroups.Limit.SIZE);
    }

    @ParameterizedTest
    @ValueSource(classes = {SplitCommand.BeginCut.class, SplitCommand.CountCut.class, SplitCommand.ForkGroup.class})
    void aRenameJustBeforeAnyStepStopsTheCut(Class<?> step) throws Exception {
        upgradeAndFill();
        metadata.intercept(Interceptor.before(_ -> rename()).times(1).when(call -> step.isInstance(call.message())));

        assertThat(partitionsAfterAWhile()).isOne();
        assertThat(metadata.calls(SplitCommand.ForkGroup.class)).hasSize(step == SplitCommand.ForkGroup.class ? 1 : 0);
        assertThat(metadata.ask(group, new SplitQuery.GetSplitState()))
                .returns(null, SplitState::cut)
                .returns(null, SplitState::fork);
        assertOutgrown(OutgrownGroups.Limit.SIZE);
    }

    @Test
    void anOrderedCutNeedsNoConsentAndBothHalvesKeepTheRecord() throws Exception {
        upgradeAndFill();
        rename();
        orderCut(bucket);
        assertThat(partitionsAfterAWhile()).isEqualTo(2);

        limits = new SplitLimits(2, limits.size(), Long.MAX_VALUE, Duration.ZERO);
        assertThat(partitionsAfterAWhile()).isEqualTo(2);
        assertThat(outgrown()).hasSize(2);
    }

    @Test
    void anOrderTakesOverTheCutThatTheGroupHasChosen() throws Exception {
        upgradeAndFill();
        metadata.execute(group, new SplitCommand.BeginCut(first(), ""));
        String middle =
                metadata.execute(group, new SplitCommand.CountCut(10)).cut().key();
        rename();
        metadata.execute(group, new SplitCommand.BeginCut(first(), middle));

        assertThat(partitionsAfterAWhile()).isEqualTo(2);
    }

    @Test
    void anOldBucketIsNotCutAfterTheMigration() throws Exception {
        metadata.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
        List.of(FIRST, SECOND).forEach(one -> metadata.execute(one, new RaiseGroupVersion(KnownVersions.RELEASE_0_3)));
        fill();
        rename();
        assertThat(metadata.partition(bucket.partitions().getFirst())
                        .orElseThrow()
                        .renames())
                .isEqualTo(RenameUse.UNKNOWN);

        upgrade();
        runFor(splitter(Runnable::run), Duration.ofSeconds(10));
        assertThat(metadata.bucket("photos").partitions()).hasSize(1);
        assertOutgrown(OutgrownGroups.Limit.SIZE);
    }

    @Test
    void anOldBucketThatIsCutAlreadyKeepsGrowingWhereNobodyRenames() throws Exception {
        fill();
        upgrade();
        metadata.splits().cut("photos", "m");
        rename();
        limits = new SplitLimits(2, limits.size(), Long.MAX_VALUE, Duration.ZERO);

        partitionsAfterAWhile();

        assertThat(metadata.bucket("photos").partitions())
                .extracting(Partition::startKey)
                .containsExactly("", "m", "y");
    }

    @Test
    void aBusyBucketStaysReportedAcrossAChangeOfLeaderUntilItsLoadEnds() throws Exception {
        upgradeAndFill();
        rename();
        limits = new SplitLimits(100, limits.size(), 10, Duration.ofSeconds(20));
        PartitionsPage busy = new PartitionsPage(
                List.of(new PartitionsPage.Load(bucket.id(), bucket.partitions().getFirst(), 6, 6, 11, RenameUse.SEEN)),
                0);
        Interceptor load = (_, _) -> CompletableFuture.completedFuture(busy);
        metadata.intercept(
                load.when(call -> call.group().equals(group) && call.message() instanceof SplitQuery.ListPartitions));
        assertThat(partitionsAfterAWhile()).isOne();

        runFor(splitter(Runnable::run), Duration.ofSeconds(10));
        assertOutgrown(OutgrownGroups.Limit.LOAD);

        metadata.intercept(Interceptor.NONE);
        limits = new SplitLimits();
        partitionsAfterAWhile();
        assertThat(outgrown()).isEmpty();
    }
}
