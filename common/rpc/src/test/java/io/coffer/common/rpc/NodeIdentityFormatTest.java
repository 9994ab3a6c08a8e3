package io.coffer.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** The files of docs/internals/formats/node-identity.md, of a cluster that exists nowhere else. */
final class NodeIdentityFormatTest {
    private static final ClusterId CLUSTER = ClusterId.parse("00112233-4455-6677-8899-aabbccddeeff");
    private static final NodeId NODE = NodeId.parse("01234567-89ab-cdef-0123-456789abcdef");

    private final FileSystem keys = new CrashableFileSystem();

    private static byte[] golden(String file) throws IOException {
        try (InputStream in = NodeIdentityFormatTest.class.getResourceAsStream(file)) {
            return Objects.requireNonNull(in, file).readAllBytes();
        }
    }

    private String text(String file) throws IOException {
        return new String(keys.readSmall(file, Pem.MAX_BYTES), StandardCharsets.US_ASCII).replace("\r", "");
    }

    private static String blocks(byte[] pem) {
        return new String(pem, StandardCharsets.US_ASCII)
                .lines()
                .filter(line -> line.startsWith("-----BEGIN "))
                .reduce("", String::concat);
    }

    @Test
    void aNodeReadsAndWritesItsIdentity() throws Exception {
        byte[] golden = golden("node.pem");
        assertThat(blocks(golden))
                .isEqualTo("-----BEGIN PRIVATE KEY----------BEGIN CERTIFICATE----------BEGIN CERTIFICATE-----");
        keys.replace("node.pem", golden);
        NodeIdentity identity = NodeIdentity.load(keys).orElseThrow();
        assertThat(identity.self()).isEqualTo(new PeerIdentity(CLUSTER, Node.Role.GATEWAY, NODE));
        assertThat(identity.names(List.of("gateway-1", "127.0.0.1"))).isTrue();
        assertThat(identity.expires()).isEqualTo(Instant.parse("2027-01-02T00:00:00Z"));
        keys.delete("node.pem");
        identity.save(keys);
        assertThat(text("node.pem")).isEqualTo(new String(golden, StandardCharsets.US_ASCII));
    }

    @Test
    void aNodeThatWasJoiningGoesOnWithWhatItDecided() throws Exception {
        byte[] golden = golden("joining.pem");
        assertThat(blocks(golden)).isEqualTo("-----BEGIN PRIVATE KEY----------BEGIN CERTIFICATE REQUEST-----");
        keys.replace("joining.pem", golden);
        PendingJoin pending =
                PendingJoin.find(keys, NodeId.parse("99999999-89ab-cdef-0123-456789abcdef"), new SecureRandom());
        assertThat(pending.node()).isEqualTo(NODE);
        assertThat(text("joining.pem")).isEqualTo(new String(golden, StandardCharsets.US_ASCII));
    }

    @Test
    void theAuthorityIssuesWhatItsNodesTrust() throws Exception {
        byte[] golden = golden("authority.pem");
        CertificateAuthority authority = CertificateAuthority.decode(golden, new SecureRandom());
        assertThat(authority.cluster()).isEqualTo(CLUSTER);
        assertThat(authority.encode()).isEqualTo(golden);
        keys.replace("node.pem", golden("node.pem"));
        assertThat(NodeIdentity.load(keys).orElseThrow().authority()).isEqualTo(authority.certificate());
        assertThat(authority
                        .issue(
                                CertificateAuthority.newKeys(new SecureRandom()).getPublic(),
                                new PeerIdentity(CLUSTER, Node.Role.DATASERVER, NODE),
                                List.of("data-1"),
                                Instant.now(),
                                Duration.ofDays(1))
                        .getIssuerX500Principal())
                .isEqualTo(authority.certificate().getSubjectX500Principal());
    }

    /** An operator copies this token to a new node. */
    @Test
    void aJoinTokenHasThreeParts() {
        String token =
                "0123456789ab.AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8.ICEiIyQlJicoKSorLC0uLzAxMjM0NTY3ODk6Ozw9Pj8";
        Invitation invitation = Invitation.parse(token);
        assertThat(invitation.text()).isEqualTo(token);
        assertThat(invitation.id()).isEqualTo("0123456789ab");
        for (int i = 0; i < 32; i++) {
            assertThat(invitation.secret()[i]).isEqualTo((byte) i);
        }
    }
}
