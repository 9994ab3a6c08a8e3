package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** A bucket that two sites of release 0.5.0 send to each other, as in a pair, while one after the other encrypts its old objects. */
class ConvertedReplicasTest {
    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final SimulatedSite first = site(0);

    @AutoClose
    private final SimulatedSite second = site(1);

    ConvertedReplicasTest() throws RequestException {
        first.replicateTo(List.of(second), 1);
        second.replicateTo(List.of(first), 2);
    }

    private SimulatedSite site(int number) throws RequestException {
        RootKeys builtIn = new RootKeys(
                List.of(new LocalRootKey(ClusterKey.make(new SecureRandom()), new SecureRandom())),
                RootKeys.Origin.CLUSTER);
        return new SimulatedSite("site" + number, time, Duration.ZERO, number, builtIn, KnownVersions.RELEASE_0_5);
    }

    private void send(SimulatedSite from, SimulatedSite to) throws Exception {
        time.advance(Duration.ofDays(1));
        from.takeTurn(to, Peer.local(to.site(), to.bucket()), -1);
    }

    private static EncryptionProgress upgrade(SimulatedSite site) throws Exception {
        site.groups().upgraded();
        Step job = site.rewrites().encryption(() -> _ -> true);
        for (int steps = 0; site.rewrites().encryptionProgress().state() != EncryptionProgress.State.DONE; steps++) {
            assertThat(steps).isLessThan(100);
            job.run();
        }
        return site.rewrites().encryptionProgress();
    }

    private static void assertAlike(SimulatedSite site, SimulatedSite other) throws Exception {
        ReplicationDestination destination = site.statuses().getFirst().destination();
        Comparison comparison =
                new Comparison(site.site(), site.bucket(), destination, Comparison.Position.START, true);
        new CofferLink(site.site(), site.bucket(), destination, Peer.local(other.site(), other.bucket()))
                .compare(comparison);
        assertThat(comparison.findings()).isEmpty();
        assertThat(site.outstanding(other)).isEmpty();
    }

    @Test
    void theSitesStayAlikeAndNoPlaintextReturns() throws Exception {
        first.put("from-first", "from-first");
        second.put("from-second", "from-second");
        send(first, second);
        send(second, first);

        long finished = upgrade(first).finishedMillis();
        assertAlike(first, second);
        assertAlike(second, first);
        second.put("late", "late");
        send(second, first);
        assertThat(first.rewrites().encryptionProgress().finishedMillis()).isEqualTo(finished);

        second.put("unsent", "unsent");
        upgrade(second);
        send(second, first);
        send(first, second);

        assertAlike(first, second);
        assertAlike(second, first);
        for (SimulatedSite site : List.of(first, second)) {
            assertThat(site.versions()).hasSize(4);
            for (ObjectVersion version : site.versions().values()) {
                assertThat(version.attributes().encryption()).isEqualTo(Encryption.STORE_KEY);
                assertThat(site.read(version)).isEqualTo(version.key());
            }
        }
    }
}
