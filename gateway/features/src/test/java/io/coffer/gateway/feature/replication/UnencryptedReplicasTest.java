package io.coffer.gateway.feature.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.encryption.BucketEncryption;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.Comparison;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.remote.Remote;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Remotes;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The replication from a store that encrypts by default to a Coffer that cannot encrypt. */
class UnencryptedReplicasTest {
    private static final RootKeys BUILT_IN = new RootKeys(
            List.of(new LocalRootKey(ClusterKey.make(new SecureRandom()), new SecureRandom())),
            RootKeys.Origin.CLUSTER);

    private final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    private final SimulatedSite source = new SimulatedSite("site0", time, Duration.ZERO, 1, BUILT_IN);

    @AutoClose
    private final SimulatedSite keyless = new SimulatedSite("site1", time, Duration.ZERO, 2);

    @AutoClose
    private final SimulatedSite upgraded = new SimulatedSite("site1", time, Duration.ZERO, 3, BUILT_IN);

    UnencryptedReplicasTest() throws RequestException {
        source.replicateTo(List.of(keyless), 1);
    }

    /** Its refusals arrive as those of a remote. */
    private record Distant(Peer peer) implements Peer {
        Distant(SimulatedSite site) {
            this(Peer.local(site.site(), site.bucket()));
        }

        @Override
        public byte[] send(String key, long length, Supplier<InputStream> frame) throws IOException {
            try {
                return peer.send(key, length, frame);
            } catch (RequestException e) {
                throw new RemoteException(e.error().status(), e.error().code(), "");
            }
        }

        @Override
        public byte[] describe(byte[] question) throws IOException, RequestException {
            return peer.describe(question);
        }

        @Override
        public InputStream open(ObjectVersion version, long offset, long length) throws IOException, RequestException {
            return peer.open(version, offset, length);
        }
    }

    private DestinationStatus sendTo(SimulatedSite to) throws Exception {
        time.advance(Duration.ofDays(1));
        source.takeTurn(to, new Distant(to), -1);
        return source.statuses().getFirst();
    }

    private List<Comparison.Finding> findings() throws Exception {
        ReplicationDestination destination = source.statuses().getFirst().destination();
        Comparison comparison =
                new Comparison(source.site(), source.bucket(), destination, Comparison.Position.START, true);
        new CofferLink(source.site(), source.bucket(), destination, new Distant(keyless)).compare(comparison);
        return comparison.findings();
    }

    private void assertWithheldUntilAllowed() throws Exception {
        source.put("k", "bytes");
        assertThat(sendTo(keyless).failed().getFirst().cause())
                .contains("enable server-side encryption", "remote set site1 --allow-unencrypted");
        assertThat(keyless.versions()).isEmpty();

        Remotes remotes = source.site().remotes();
        remotes.put(remotes.sealed(
                new Remote("site1", "https://s3.site1.test", "eu-1", false, "", List.of("*"), 0, "KEY", "", true),
                "s"));
        assertArrivesUnencrypted();
    }

    private void assertArrivesUnencrypted() throws Exception {
        // The note of the finding changes the destination, which may end the first turn.
        sendTo(keyless);
        DestinationStatus status = sendTo(keyless);
        assertThat(status.failed()).isEmpty();
        assertThat(status.isCurrent()).isTrue();
        assertThat(status.destination().trial().warnings()).containsExactly(TrialReport.UNENCRYPTED);
        assertThat(keyless.versions().keySet()).isEqualTo(source.versions().keySet());
        assertThat(findings()).isEmpty();
    }

    @Test
    void anEarlierDestinationKeepsWorkingAndGetsEncryptedReplicasAfterItsUpgrade() throws Exception {
        source.put("before", "bytes");
        assertArrivesUnencrypted();

        source.put("after", "bytes");
        assertThat(sendTo(upgraded).destination().trial().warnings()).isEmpty();
        assertThat(upgraded.versions().values())
                .extracting(version -> version.attributes().encryption())
                .containsExactly(Encryption.STORE_KEY);
    }

    @Test
    void aNewDestinationNeedsTheAllowance() throws Exception {
        source.site()
                .redefine(
                        source.bucket(),
                        source.statuses().getFirst().destination().bucket(),
                        stored -> stored.requiringEncryption(true));
        assertWithheldUntilAllowed();
    }

    @Test
    void soDoesAnEarlierOneIfTheBucketAsksForEncryption() throws Exception {
        BucketEncryption chosen =
                new BucketEncryption(Encryption.Method.STORE_KEY, "", false, BucketEncryption.Blocked.NOTHING_SAID);
        source.site().subscriptions().buckets().set(source.bucket(), new BucketSetting.Encrypted(chosen));
        assertWithheldUntilAllowed();
    }
}
