package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.recovery.Rollback;
import io.coffer.common.metadata.recovery.RollbackOrder;
import io.coffer.common.metadata.recovery.RollbackProgress;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.feature.replication.adopt.Adoption;
import io.coffer.gateway.feature.replication.adopt.FallThrough;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.change.Turn;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The replication and the adoption of a bucket with a recovery window. */
class WindowReplicationTest {
    private static final GroupId GROUP = GroupId.ONLY_BUCKETS;

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final SimulatedSite source = new SimulatedSite("site0", time, Duration.ZERO, 1);

    @AutoClose
    private final SimulatedSite destination = new SimulatedSite("site1", time, Duration.ZERO, 2);

    private final BucketService buckets = source.site().subscriptions().buckets();
    private final RecoveryWindows windows = new RecoveryWindows(source.site().metadata(), buckets);
    private final BucketId id = source.bucket().id();

    WindowReplicationTest() throws Exception {
        windows.change(new WindowCommand.SetWindow(id, Duration.ofDays(1).toMillis()));
    }

    private long moment() throws Exception {
        return windows.history(source.bucket()).clockMicros();
    }

    private RollbackProgress rollBack(long moment) throws Exception {
        RollbackOrder order = new RollbackOrder(moment, "", false, 0, "", "", false, false, true, false);
        Bucket bucket = windows.change(new WindowCommand.StartRollback(id, order));
        Rollback running = windows.state(id).windows().getFirst().state().running();
        RollbackProgress progress = windows.rollBack(
                bucket, running, windows.differences(bucket, order, "", 0).differences());
        windows.change(new WindowCommand.CancelRollback(id, running.id()));
        return progress;
    }

    private void deleteByForce() throws Exception {
        Bucket bucket = source.bucket();
        source.groups()
                .execute(
                        GROUP,
                        new ObjectCommand.PurgePartition(
                                id, bucket.partitions().getFirst().id(), ByteBuffer.allocate(0), 100, 0));
        buckets.delete(bucket);
    }

    /** Returns the content of the destination's newest version, which is empty for a delete marker. */
    private String replicate() throws Exception {
        time.advance(Duration.ofSeconds(1));
        source.takeTurn(destination, Peer.local(destination.site(), destination.bucket()), -1);
        ObjectVersion newest = newest(destination);
        return newest.deleteMarker() ? "" : destination.read(newest);
    }

    private static ObjectVersion newest(SimulatedSite site) throws Exception {
        return site.versions().values().iterator().next();
    }

    /** Returns the moment before an object was hidden at both sites. */
    private long hide() throws Exception {
        source.replicateTo(List.of(destination), 1);
        source.put("k", "good");
        replicate();
        long moment = moment();
        source.delete("k", null);
        assertThat(replicate()).isEmpty();
        return moment;
    }

    @Test
    void aDestinationRemovesTheMarkersThatARollbackHasRemovedAndFollowsTheUndoing() throws Exception {
        long moment = hide();
        long hidden = moment();
        rollBack(moment);
        assertThat(replicate()).isEqualTo("good");
        assertThat(destination.versions().keySet())
                .hasSize(1)
                .isEqualTo(source.versions().keySet());

        rollBack(hidden);
        assertThat(replicate()).isEmpty();
        assertThat(destination.versions().keySet()).isEqualTo(source.versions().keySet());
    }

    @Test
    void aDestinationThatKeepsItsMarkersGetsACopyWithTheDateAndTheLaterTags() throws Exception {
        long moment = hide();
        destination.delete("k", null);
        long hidden = moment();
        time.advance(Duration.ofSeconds(1));
        rollBack(moment);
        assertThat(replicate()).isEqualTo("good");
        source.change(newest(source), new VersionChange.Tags(Map.of("a", "b")));
        replicate();

        assertThat(destination.versions()).hasSize(4);
        assertThat(newest(destination))
                .returns(newest(source).modifiedMillis(), ObjectVersion::modifiedMillis)
                .returns(Map.of("a", "b"), copy -> copy.attributes().tags());
        rollBack(hidden);
        assertThat(replicate()).isEmpty();
    }

    @Test
    void aRollbackIsReplicated() throws Exception {
        source.replicateTo(List.of(destination), 1);
        source.put("k", "good");
        long moment = moment();
        source.put("k", "bad");
        assertThat(replicate()).isEqualTo("bad");

        rollBack(moment);

        assertThat(replicate()).isEqualTo("good");
        assertThat(destination.versions().keySet()).isEqualTo(source.versions().keySet());
        assertThat(newest(destination).modifiedMillis()).isEqualTo(TimeUnit.MICROSECONDS.toMillis(moment));
    }

    @Test
    void aBucketThatIsBroughtBackSendsWhatItsDeletionHadDropped() throws Exception {
        source.replicateTo(List.of(destination), 1);
        source.put("k", "good");
        long moment = moment();
        Turn turn = source.turn(
                GROUP,
                source.site()
                        .subscriptions()
                        .of(source.bucket())
                        .all()
                        .getFirst()
                        .consumer());
        deleteByForce();
        ReplicationTurn.take(new ReplicationTurn.Dependencies(source.site(), null, null, null), turn);

        rollBack(moment);

        assertThat(replicate()).isEqualTo("good");
    }

    private void startAdoption() throws Exception {
        Adoption adoption = new Adoption("remote", "old", true, Adoption.Stage.ADOPTING, 1, 1, true, null);
        ByteBuffer definition = ByteBuffer.wrap(JsonMapper.shared().writeValueAsBytes(adoption));
        source.site()
                .subscriptions()
                .change(source.bucket(), _ -> List.of(new Subscription(SourceEntry.CONSUMER, definition, true, 0)));
    }

    private ObjectVersion adopt(String key) throws Exception {
        Provenance provenance = Provenance.of(Provenance.Source.ADOPTION, "old").withAbsent(true);
        ObjectVersion version = new ObjectVersion(
                key,
                provenance.id(1000),
                false,
                false,
                false,
                source.bucket().owner(),
                "0".repeat(32),
                1,
                1,
                0,
                null,
                ObjectAttributes.EMPTY,
                0,
                provenance);
        source.site().objects().replicas().adopt(source.bucket(), version, false);
        return version;
    }

    @Test
    void aViewSaysThatAVersionWasRemovedBeforeItsBytesCame() throws Exception {
        startAdoption();
        ObjectVersion version = adopt("k");
        Bucket view = source.bucket().at(moment());
        source.delete("k", new VersionSelector.Exact(version.version()));

        assertThatThrownBy(() -> new FallThrough(source.site(), source.adoptions()).open(view, version, 0, 1))
                .hasMessageContaining("before its bytes were copied");
    }

    @Test
    void aRollbackLeavesWhatTheOldStoreHadAtItsMoment() throws Exception {
        startAdoption();
        long moment = moment();
        adopt("k");

        assertThat(rollBack(moment).changes()).isZero();
        assertThat(source.versions()).containsOnlyKeys("k 1000");
    }

    @Test
    void aBucketThatIsBroughtBackAdoptsAgainWhatNoClientHadDeleted() throws Exception {
        startAdoption();
        adopt("purged");
        source.delete("deleted", new VersionSelector.Exact(adopt("deleted").version()));
        Turn turn = source.turn(GROUP, SourceEntry.CONSUMER);
        deleteByForce();
        source.adoptions().takeTurn(turn);

        windows.change(new WindowCommand.UndeleteBucket(id));
        adopt("purged");
        adopt("deleted");

        assertThat(source.versions()).containsOnlyKeys("purged 1000");
        assertThat(turn.advance(0, "").wakeMillis()).isPositive();
    }
}
