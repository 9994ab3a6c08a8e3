package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.Peer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Replication from a Coffer whose clock was a year ahead, so that its ids still are. */
final class CorrectedClockReplicasTest {
    private static final long START = 1_800_000_000_000L;

    private final ManualTime time = new ManualTime(START);

    @AutoClose
    private final SimulatedSite a = new SimulatedSite("site0", time, Duration.ZERO, 1);

    @AutoClose
    private final SimulatedSite b = new SimulatedSite("site1", time, Duration.ZERO, 2);

    CorrectedClockReplicasTest() throws RequestException {
        a.replicateTo(List.of(b), 1);
        b.replicateTo(List.of(a), 2);
    }

    private void send(SimulatedSite from, SimulatedSite to) throws Exception {
        time.advance(Duration.ofHours(1));
        from.takeTurn(to, Peer.local(to.site(), to.bucket()), -1);
    }

    private static ObjectVersion newest(SimulatedSite site, String key) throws RequestException {
        return site.versions().values().stream()
                .filter(version -> version.key().equals(key) && version.latest())
                .findFirst()
                .orElseThrow();
    }

    @Test
    void replicasArriveWithTheirDatesAndLaterWritesKeepTheirOwn() throws Exception {
        a.groups().changeLeader(a.bucket().partitions().getFirst().group());
        time.setWallMillis(START + Duration.ofDays(365).toMillis());
        a.put("misdated", "bytes", ObjectAttributes.EMPTY);
        time.setWallMillis(START);
        a.put("k", "bytes", ObjectAttributes.EMPTY);
        a.change(newest(a, "k"), new VersionChange.Tags(Map.of("t", "v")));

        send(a, b);

        ObjectVersion replica = newest(b, "k");
        assertThat(b.versions().values()).containsExactly(replica);
        assertThat(replica.version()).isEqualTo(newest(a, "k").version());
        assertThat(replica.modifiedMillis()).isEqualTo(START);
        assertThat(replica.attributes().tags()).containsKey("t");

        b.put("k", "later", ObjectAttributes.EMPTY);
        ObjectVersion later = newest(b, "k");
        assertThat(later.version()).isGreaterThan(replica.version());
        assertThat(List.of(later.modifiedMillis(), later.sequenceMillis())).containsOnly(time.millis());
        send(b, a);
        assertThat(newest(a, "k"))
                .returns(later.version(), ObjectVersion::version)
                .returns(later.modifiedMillis(), ObjectVersion::modifiedMillis);
    }
}
