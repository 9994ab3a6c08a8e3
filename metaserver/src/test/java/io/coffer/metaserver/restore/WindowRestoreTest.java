package io.coffer.metaserver.restore;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.RecoveryWindow;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.recovery.WindowsReply;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.store.GroupStore;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The system group is copied last, so these tests leave its last changes untold to the bucket's group. */
class WindowRestoreTest extends RestoreFixture {
    private int opened;

    @BeforeEach
    void upgrade() throws Exception {
        tellSystem(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_4));
        group.execute(new RaiseGroupVersion(KnownVersions.RELEASE_0_4));
    }

    private <R extends Reply> R tellSystem(Command<R> command) throws RefusedException {
        try (TestGroup system = openSystem()) {
            system.pass(1000L * ++opened);
            return system.execute(command);
        }
    }

    private void change(WindowCommand command) throws RefusedException {
        bucket = tellSystem(command).bucket();
    }

    private void tellPartition() throws RefusedException {
        group.execute(new PartitionCommand.ApplySettings(
                bucket.id(), ref(bucket).partition(), bucket.settings().partition()));
    }

    private void switchOn() throws RefusedException {
        change(new WindowCommand.SetWindow(bucket.id(), DAY));
        tellPartition();
    }

    private ExtentId putStored(String key) throws RefusedException {
        ExtentId extent = put(key, extent(COPIES));
        store(COPIES, extent, 0, 1, 2);
        return extent;
    }

    private long moment() {
        group.pass(10);
        long micros = TimeUnit.MILLISECONDS.toMicros(group.nowMillis());
        group.pass(10);
        return micros;
    }

    private void deleteInSystem() throws RefusedException {
        tellSystem(new BucketCommand.BeginBucketDeletion(bucket.id()));
        tellSystem(new BucketCommand.FinishBucketDeletion(bucket.id(), 0));
    }

    private WindowsReply.BucketWindow restoredWindow() throws RefusedException {
        return restored.ask(new WindowQuery.GetWindow(bucket.id())).windows().getFirst();
    }

    private ExtentId extentInView(String key) throws RefusedException {
        Bucket view = restored.ask(new BucketQuery.GetBucket("view")).bucket();
        PartitionRef past =
                new PartitionRef(view.id(), ref(view).partition(), ref(view).epoch(), 0, null, view.momentMicros(), "");
        ObjectReply found = ask(
                new ObjectQuery.GetObject(past, key, VersionSelector.LATEST, new ByteSelection.Range(0, LENGTH)),
                ObjectReply.class);
        return ((DataRun.ExtentRun) found.runs().getFirst()).slice().extent();
    }

    @Test
    void aViewReadsTheSameAndALostKeptVersionIsNamed() throws Exception {
        switchOn();
        ExtentId before = putStored("k");
        put("lost", extent(COPIES));
        change(new WindowCommand.CreateView(bucket.id(), "view", moment(), DAY));
        putStored("k");
        putStored("lost");

        assertThat(restore()).containsExactly("lost");

        new LostVersions(restored).find(lost -> assertThat(lost.kept()).isTrue());
        assertThat(extentInView("k")).isEqualTo(before);
    }

    @Test
    void aWindowThatBeganDuringTheBackupGetsItsHistory() throws Exception {
        ExtentId extent = putStored("k");
        change(new WindowCommand.SetWindow(bucket.id(), DAY));
        change(new WindowCommand.CreateView(bucket.id(), "view", moment(), DAY));

        restore();

        assertThat(extentInView("k")).isEqualTo(extent);
    }

    @Test
    void aBucketThatWasDeletedDuringTheBackupKeepsItsObjectsAsHistory() throws Exception {
        switchOn();
        ExtentId extent = putStored("k");
        change(new WindowCommand.CreateView(bucket.id(), "view", moment(), DAY));
        deleteInSystem();

        restore();

        assertThat(extentInView("k")).isEqualTo(extent);
        Usage usage =
                Usage.of(restored.store(TestGroup.GROUP).begin(), ref(bucket).partition());
        assertThat(List.of(usage.versions(), usage.keptVersions())).containsExactly(0L, 1L);
    }

    @Test
    void theHistoryOfABucketThatWasErasedDuringTheBackupIsReleased() throws Exception {
        bucket = bucket.withSettings(
                bucket.settings().withWindow(RecoveryWindow.ofLength(DAY).withPins(1, 0)));
        tellPartition();
        putStored("k");
        putStored("k");
        deleteInSystem();

        restore();
        GroupStore store = restored.store(TestGroup.GROUP);
        RestoredMetadata.apply(TestGroup.GROUP, store, new ReclaimCommand.ReleaseParts(1000));

        assertThat(store.begin().all(HistoryRows.KEPT, new byte[0])).isEmpty();
        assertThat(Histories.find(store.begin(), bucket.id())).isNull();
    }

    private Rollback restoreRollbackThatIs(Rollback.State state, boolean isKnownToPartition) throws Exception {
        switchOn();
        change(new WindowCommand.StartRollback(
                bucket.id(), new RollbackOrder(moment(), "", false, 0, "", "", false, false, false, false)));
        tellPartition();
        change(new WindowCommand.NoteRollback(
                bucket.id(),
                bucket.window().rollback(),
                0,
                state,
                RollbackProgress.readyAt(5).at("m", 0),
                ""));
        if (isKnownToPartition) {
            tellPartition();
        }
        restore();
        return restoredWindow().state().rollback();
    }

    @Test
    void aRunningRollbackBeginsAgain() throws Exception {
        assertThat(restoreRollbackThatIs(Rollback.State.RUNNING, false).progress())
                .isEqualTo(RollbackProgress.readyAt(5));
    }

    @Test
    void aRollbackThatEndedDuringTheBackupHasFailed() throws Exception {
        assertThat(restoreRollbackThatIs(Rollback.State.DONE, false).state()).isEqualTo(Rollback.State.FAILED);
    }

    @Test
    void anEarlierRollbackStaysDone() throws Exception {
        assertThat(restoreRollbackThatIs(Rollback.State.DONE, true).state()).isEqualTo(Rollback.State.DONE);
    }
}
