package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.HoldDuration;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.object.EventHold;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.proto.metadata.ReplicaMessages;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The replication of event holds between two Coffers. */
class EventHoldReplicasTest {
    private static final long DAY = Duration.ofDays(1).toMillis();

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final SimulatedSite a = new SimulatedSite("site0", time, Duration.ZERO, 1);

    @AutoClose
    private final SimulatedSite b = new SimulatedSite("site1", time, Duration.ZERO, 2);

    EventHoldReplicasTest() throws RequestException {
        a.replicateTo(List.of(b), 1);
        b.replicateTo(List.of(a), 2);
    }

    private static EventHold hold(int days) {
        return days == 0 ? EventHold.OFF : EventHold.on(new HoldDuration(days, 0));
    }

    private void put(RetentionMode mode, int days) throws Exception {
        a.put("k", "bytes", ObjectAttributes.EMPTY.withLock(VersionLock.NONE.withRetention(mode, 0, hold(days))));
    }

    private static ObjectVersion version(SimulatedSite site) throws RequestException {
        return site.versions().values().iterator().next();
    }

    private static VersionLock lock(SimulatedSite site) throws RequestException {
        return version(site).attributes().lock();
    }

    private static void change(SimulatedSite site, RetentionMode mode, int days) throws RequestException {
        site.change(version(site), new VersionChange.Retention(mode, 0, hold(days), true));
    }

    private static Peer peer(SimulatedSite site) {
        return Peer.local(site.site(), site.bucket());
    }

    /** A day passes first. */
    private void send(SimulatedSite from, SimulatedSite to) throws Exception {
        time.advance(Duration.ofDays(1));
        from.takeTurn(to, peer(to), -1);
    }

    private static List<String> findings(SimulatedSite from, SimulatedSite to) throws Exception {
        ReplicationDestination destination = ReplicationDestination.decode(
                from.site().subscriptions().of(from.bucket()).all().getFirst().definition());
        Comparison comparison =
                new Comparison(from.site(), from.bucket(), destination, Comparison.Position.START, false);
        new CofferLink(from.site(), from.bucket(), destination, peer(to)).compare(comparison);
        return comparison.findings().stream()
                .map(one -> one.kind() + ": " + one.detail())
                .toList();
    }

    @Test
    void theDurationCountsFromTheArrivalOfTheReleaseAndOnlyOnce() throws Exception {
        put(RetentionMode.COMPLIANCE, 30);
        send(a, b);
        assertThat(lock(b)).isEqualTo(lock(a));

        change(a, RetentionMode.COMPLIANCE, 1);
        change(a, RetentionMode.COMPLIANCE, 0);
        assertThat(findings(a, b)).containsExactly("WAITING: its event hold is still on");
        send(a, b);

        long date = time.millis() + 30 * DAY;
        assertThat(lock(a).retainedUntil(time.millis())).isEqualTo(date - DAY);
        assertThat(findings(a, b)).isEmpty();
        assertThat(findings(b, a)).isEmpty();
        a.resync(b);
        send(a, b);
        assertThat(lock(b).isUnderEventHold()).isFalse();
        assertThat(lock(b).untilMillis()).isEqualTo(date);
    }

    @Test
    void aSiteThatHasNotHeardOfTheReleaseDoesNotBringTheHoldBack() throws Exception {
        put(RetentionMode.COMPLIANCE, 30);
        send(a, b);
        change(a, RetentionMode.COMPLIANCE, 0);
        VersionLock released = lock(a);
        b.change(version(b), new VersionChange.Tags(Map.of("t", "v")));

        send(b, a);

        assertThat(version(a).attributes().tags()).containsKey("t");
        assertThat(lock(a)).isEqualTo(released);
        change(b, RetentionMode.COMPLIANCE, 40);
        send(a, b);
        send(b, a);
        assertThat(List.of(lock(a), lock(b))).map(VersionLock::holdDuration).containsOnly(new HoldDuration(40, 0));
    }

    @Test
    void aStricterModeArrivesWithTheRelease() throws Exception {
        put(RetentionMode.GOVERNANCE, 30);
        send(a, b);
        change(a, RetentionMode.COMPLIANCE, 0);
        send(a, b);
        assertThat(lock(b).mode()).isEqualTo(RetentionMode.COMPLIANCE);
        assertThat(lock(b).isUnderEventHold()).isFalse();
    }

    @Test
    void aBypassStaysAtItsSiteAndIsReported() throws Exception {
        put(RetentionMode.GOVERNANCE, 30);
        send(a, b);
        change(a, RetentionMode.GOVERNANCE, 0);
        send(a, b);
        long date = lock(a).untilMillis();

        b.change(version(b), new VersionChange.Retention(RetentionMode.GOVERNANCE, time.millis() + 2 * DAY, true));

        assertThat(findings(a, b)).containsExactly("DIFFERENT: its lock is weaker");
        send(b, a);
        assertThat(lock(a).untilMillis()).isEqualTo(date);
    }

    @Test
    void aHeldVersionFailsAtAReleaseThatDoesNotConfirmHolds() throws Exception {
        put(RetentionMode.COMPLIANCE, 30);
        Peer real = peer(b);
        a.takeTurn(
                b,
                new Peer() {
                    @Override
                    public byte[] send(String key, long length, Supplier<InputStream> frame)
                            throws IOException, RequestException {
                        return ReplicaMessages.ReplicaAnswer.parseFrom(real.send(key, length, frame)).toBuilder()
                                .clearEventHolds()
                                .build()
                                .toByteArray();
                    }

                    @Override
                    public byte[] describe(byte[] question) throws IOException, RequestException {
                        return real.describe(question);
                    }

                    @Override
                    public InputStream open(ObjectVersion version, long offset, long length)
                            throws IOException, RequestException {
                        return real.open(version, offset, length);
                    }
                },
                -1);
        assertThat(a.statuses().getFirst().failed()).singleElement().asString().contains("without its event hold");
    }
}
