package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.remote.RemoteException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The changes of one version among three sites. It is written in the east, and has arrived in the west. */
class ReplicatedChangesTest {
    private static final Map<String, String> TAGS = Map.of("scanned", "yes");

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final SimulatedSite east = new SimulatedSite("site0", time, Duration.ZERO, 1);

    @AutoClose
    private final SimulatedSite west = new SimulatedSite("site1", time, Duration.ZERO, 2);

    @AutoClose
    private final SimulatedSite north = new SimulatedSite("site2", time, Duration.ZERO, 3);

    ReplicatedChangesTest() throws RequestException {}

    private void start() throws Exception {
        east.replicateTo(List.of(west, north), 1);
        west.replicateTo(List.of(east, north), 2);
        east.put("key", "content");
        send(east, west);
    }

    private void send(SimulatedSite from, SimulatedSite to) throws Exception {
        time.advance(Duration.ofMinutes(1));
        from.takeTurn(to, Peer.local(to.site(), to.bucket()), -1);
        assertThat(from.outstanding(to)).isEmpty();
    }

    /** Takes a turn for the west in which the calls, or only their answers, are lost. */
    private void failToSend(boolean arrives) throws Exception {
        Peer peer = Peer.local(west.site(), west.bucket());
        Peer failing = new Peer() {
            @Override
            public byte[] send(String key, long length, Supplier<InputStream> frame)
                    throws IOException, RequestException {
                if (arrives) {
                    peer.send(key, length, frame);
                }
                throw new RemoteException("the connection is cut");
            }

            @Override
            public byte[] describe(byte[] question) throws IOException, RequestException {
                return peer.describe(question);
            }

            @Override
            public InputStream open(ObjectVersion version, long offset, long length)
                    throws IOException, RequestException {
                return peer.open(version, offset, length);
            }
        };
        time.advance(Duration.ofMinutes(1));
        east.takeTurn(west, failing, -1);
        assertThat(east.statuses().getFirst().failed()).hasSize(1);
        assertThat(east.outstanding(west)).hasSize(1);
    }

    private ReplicationDestination toWest() throws Exception {
        return east.statuses().getFirst().destination();
    }

    private static ObjectVersion version(SimulatedSite site) throws RequestException {
        return site.versions().values().iterator().next();
    }

    private static void delete(SimulatedSite site) throws RequestException {
        site.delete("key", new VersionSelector.Exact(version(site).version()));
    }

    @Test
    void aChangeOfTheReplicaLeavesTheOriginalDeleted() throws Exception {
        start();
        delete(east);
        west.change(version(west), new VersionChange.Tags(TAGS));
        send(west, east);
        assertThat(east.versions()).isEmpty();
    }

    @Test
    void aChangeOfTheOriginalLeavesTheReplicaDeletedButReachesASiteThatNeverHadIt() throws Exception {
        start();
        delete(west);
        east.change(version(east), new VersionChange.LegalHold(true));
        send(east, west);
        send(east, north);
        assertThat(west.versions()).isEmpty();
        assertThat(version(north).attributes().lock().hold()).isTrue();
    }

    /** Release 0.3.0 notes such a failure with the present generation and the id of the former copy. */
    @Test
    void aResynchronisationThatHasFailedBeforeTheUpgradeStillSendsAChangedVersion() throws Exception {
        start();
        east.change(version(east), new VersionChange.Tags(TAGS));
        delete(west);
        east.resync(west);
        east.site()
                .objects()
                .replicas()
                .note(east.bucket(), List.of(toWest().failureOf(version(east), "former copy")), List.of());

        failToSend(false);
        send(east, west);

        assertThat(west.versions().keySet()).isEqualTo(east.versions().keySet());
    }

    @Test
    void aChangeThatHasFailedLeavesTheReplicaDeletedUntilAResynchronisation() throws Exception {
        start();
        east.change(version(east), new VersionChange.Tags(TAGS));
        failToSend(false);
        failToSend(false);
        assertThat(toWest().receipt(version(east)))
                .extracting(Provenance.Receipt::failed)
                .isEqualTo(true);

        delete(west);
        send(east, west);
        assertThat(west.versions()).isEmpty();

        east.resync(west);
        failToSend(false);
        send(east, west);
        assertThat(version(west).attributes().tags()).isEqualTo(TAGS);
    }

    @Test
    void onlyAVersionWhoseAnswerWasLostIsSentAgain() throws Exception {
        start();
        east.put("unanswered", "content");
        failToSend(true);
        assertThat(west.versions()).hasSize(2);
        for (ObjectVersion replica : west.versions().values()) {
            west.delete(replica.key(), new VersionSelector.Exact(replica.version()));
        }

        send(east, west);

        assertThat(west.versions().values()).extracting(ObjectVersion::key).containsExactly("unanswered");
    }

    @Test
    void aChangeThatOvertakesItsVersionIsPassedOn() throws Exception {
        start();
        west.change(version(west), new VersionChange.Tags(TAGS));
        send(west, north);
        assertThat(north.versions()).isEmpty();
        send(east, north);
        send(west, east);
        send(east, north);
        assertThat(version(north).attributes().tags()).isEqualTo(TAGS);
    }
}
