package io.coffer.metaserver.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class SharedCertificateTest {
    private final SecureRandom random = new SecureRandom();
    private final ClusterKey key = ClusterKey.make(random);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(WallClock.SYSTEM);

    private ClusterMap map = ClusterMap.EMPTY;

    @BeforeEach
    void storeTheAuthority() throws Exception {
        new AuthorityDocument(metadata, new LiveClusterKey(key), WallClock.SYSTEM, random)
                .store(
                        CertificateAuthority.make(new ClusterId(new UUID(1, 1)), Instant.now(), random),
                        Duration.ofMinutes(1));
    }

    private void join(Node.Role role, String address) {
        map = map.with(new Node(
                new NodeId(UUID.randomUUID()), role, "n" + map.nodes().size(), "", address, "", Node.State.UP, false));
    }

    private long requireConstrainedTo(String... hosts) throws Exception {
        DocumentReply stored =
                metadata.document(ValueNames.CONSTRAINED_AUTHORITY).orElseThrow();
        String pem =
                StandardCharsets.US_ASCII.decode(stored.value().duplicate()).toString();
        assertThat(CertificateAuthority.isConstrainedTo(pem, List.of(hosts))).isTrue();
        return stored.revision();
    }

    private void issue(SharedAddresses shared) throws Exception {
        metadata.given().document(ValueNames.SHARED_ADDRESSES, shared.encode());
        new SharedCertificate(metadata, () -> map, new LiveClusterKey(key), WallClock.SYSTEM, random).issue();
    }

    private DocumentReply issueFor(SharedAddresses shared) throws Exception {
        issue(shared);
        return metadata.document(ValueNames.SHARED_CERTIFICATE).orElseThrow();
    }

    /** Returns the subjects of a host's own certificate, which must never have been replaced. */
    private List<String> subjectsOf(String host) throws Exception {
        String name = ValueNames.SHARED_HOST_CERTIFICATE + host;
        DocumentReply stored = metadata.document(name).orElseThrow();
        assertThat(stored.revision()).isOne();
        return CertificateAuthority.hostsOf(key.sealer(random).open(name, stored.value()));
    }

    @Test
    void aNewAddressOrNameChangesNoOtherCertificate() throws Exception {
        metadata.upgraded();
        SharedAddresses first = SharedAddresses.NONE.named("s3.example.test").with("192.0.2.100", Optional.empty(), 0);
        issue(first);
        issue(first.with("192.0.2.101", Optional.empty(), 0));
        assertThat(subjectsOf("s3.example.test")).containsExactly("s3.example.test", "*.s3.example.test");
        assertThat(subjectsOf("192.0.2.101")).containsExactly("192.0.2.101");

        issue(first.named("new.example.test"));
        assertThat(subjectsOf("192.0.2.100")).containsExactly("192.0.2.100");
        assertThat(requireConstrainedTo("*.new.example.test", "192.0.2.100")).isEqualTo(3);
        assertThat(metadata.document(ValueNames.SHARED_CERTIFICATE)).isEmpty();
    }

    @Test
    void theCombinedCertificateOfAnUpgradedClusterStaysForItsHosts() throws Exception {
        SharedAddresses named = SharedAddresses.NONE.named("s3.example.test");
        issue(named);
        metadata.upgraded();

        assertThat(issueFor(named.with("192.0.2.100", Optional.empty(), 0)).revision())
                .isOne();
        assertThat(subjectsOf("192.0.2.100")).containsExactly("192.0.2.100");
        assertThat(metadata.document(ValueNames.SHARED_HOST_CERTIFICATE + "s3.example.test"))
                .isEmpty();
    }

    @Test
    void theConstrainedAuthorityFollowsThePresentedNamesOnceTheUpgradeIsFinished() throws Exception {
        SharedAddresses named = SharedAddresses.NONE.named("s3.example.test");
        join(Node.Role.GATEWAY, "store-1:9000");
        join(Node.Role.DATASERVER, "disks-1:9100");
        issueFor(named.with("192.0.2.100", Optional.empty(), 0));
        assertThat(metadata.document(ValueNames.CONSTRAINED_AUTHORITY)).isEmpty();

        // The shared certificate keeps the removed address.
        metadata.upgraded();
        issueFor(named);
        issueFor(named);
        assertThat(requireConstrainedTo("store-1", "*.s3.example.test", "192.0.2.100"))
                .isEqualTo(1);

        join(Node.Role.GATEWAY, "[2001:db8::2]:9000");
        issueFor(SharedAddresses.NONE.named("new.example.test"));
        assertThat(requireConstrainedTo(
                        "store-1", "2001:db8::2", "*.new.example.test", "*.s3.example.test", "192.0.2.100"))
                .isEqualTo(2);
    }

    @Test
    void theCombinedCertificateIsSealedAndIsReplacedOnlyForANewHost() throws Exception {
        SharedAddresses named = SharedAddresses.NONE.named("s3.example.test");

        assertThat(StandardCharsets.ISO_8859_1
                        .decode(issueFor(named).value().duplicate())
                        .toString())
                .doesNotContain("PRIVATE KEY");
        assertThat(issueFor(named).revision()).isEqualTo(1);
        assertThat(issueFor(named.with("192.0.2.100", Optional.empty(), 0)).revision())
                .isEqualTo(2);
        assertThat(issueFor(named).revision()).isEqualTo(2);
    }
}
