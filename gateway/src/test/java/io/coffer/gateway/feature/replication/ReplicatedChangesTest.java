package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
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

    @BeforeEach
    void write() throws Exception {
        List.of(east, west, north).forEach(SimulatedSite::finishUpgrade);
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

    private static ObjectVersion version(SimulatedSite site) throws RequestException {
        return site.versions().values().iterator().next();
    }

    private static void delete(SimulatedSite site) throws RequestException {
        site.delete("key", new VersionSelector.Exact(version(site).version()));
    }

    @Test
    void aChangeOfTheReplicaLeavesTheOriginalDeleted() throws Exception {
        delete(east);
        west.change(version(west), new VersionChange.Tags(TAGS));
        send(west, east);
        assertThat(east.versions()).isEmpty();
    }

    @Test
    void aChangeOfTheOriginalLeavesTheReplicaDeletedButReachesASiteThatNeverHadIt() throws Exception {
        delete(west);
        east.change(version(east), new VersionChange.LegalHold(true));
        send(east, west);
        send(east, north);
        assertThat(west.versions()).isEmpty();
        assertThat(version(north).attributes().lock().hold()).isTrue();
    }

    @Test
    void aFailedResynchronisationThatAnEarlierReleaseHasNotedIsStillOwed() throws Exception {
        ReplicationDestination destination = east.statuses().getFirst().destination();
        east.site()
                .objects()
                .replicas()
                .note(east.bucket(), List.of(destination.failureOf(version(east), "former copy")), List.of());
        assertThat(destination.isOwed(version(east))).isTrue();
    }

    @Test
    void aChangeThatOvertakesItsVersionIsPassedOn() throws Exception {
        west.change(version(west), new VersionChange.Tags(TAGS));
        send(west, north);
        assertThat(north.versions()).isEmpty();
        send(east, north);
        send(west, east);
        send(east, north);
        assertThat(version(north).attributes().tags()).isEqualTo(TAGS);
    }
}
