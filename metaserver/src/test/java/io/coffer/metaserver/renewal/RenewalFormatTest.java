package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.NodeId;
import io.coffer.common.renewal.NewNodeKey;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateRequest;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.proto.rpc.RenewalMessages;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.junit.jupiter.api.Test;

final class RenewalFormatTest {
    private static final String GOLDEN =
            "0a120901000000000000001102000000000000001207434c55535445521a1209030000000000000011040000000000000022"
                    + "03613a312a1d0a120903000000000000001104000000000000001201611a0266662001320554525553543a03776879400548065007";

    @Test
    void theNamedValueHasItsBytes() {
        NodeId node = new NodeId(new UUID(3, 4));
        Renewal renewal = new Renewal(
                new UUID(1, 2),
                Renewal.Scope.CLUSTER,
                node,
                "a:1",
                List.of(new Renewal.Member(node, "a", "ff", true)),
                RenewalStep.TRUST,
                "why",
                5,
                6,
                7);
        assertThat(HexFormat.of().formatHex(renewal.encode().array())).isEqualTo(GOLDEN);
        assertThat(Renewal.decodeIfIntact(ByteBuffer.wrap(HexFormat.of().parseHex(GOLDEN))))
                .contains(renewal);
    }

    @Test
    void aValueThatCannotBeReadCountsAsAbsent() {
        for (String value : List.of("", "not a message", "\u0012\u0001X")) {
            assertThat(Renewal.decodeIfIntact(StandardCharsets.UTF_8.encode(value)))
                    .isEmpty();
        }
    }

    @Test
    void theFilesAreMessagesAndCertificates() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(0)) {
            SimulatedNode driver = cluster.trusted.getFirst();
            cluster.begin(driver, Renewal.Scope.CLUSTER);
            cluster.stopBefore = RenewalStep.PRESENT;
            cluster.runUntil(() -> cluster.stored().step() == RenewalStep.PRESENT);

            byte[] file = driver.keys.readSmall("renewal.driver", 1 << 20);
            byte[] message = Arrays.copyOf(file, file.length - Integer.BYTES);
            CRC32C checksum = new CRC32C();
            checksum.update(message);
            assertThat(ByteBuffer.wrap(file).getInt(message.length)).isEqualTo((int) checksum.getValue());
            Renewal driven = Renewal.fromMessage(RenewalMessages.DrivenRenewal.parseFrom(message)
                    .getPrepared()
                    .getRenewal());
            assertThat(driven.step()).isEqualTo(RenewalStep.PRESENT);

            byte[] request = RenewalMessages.FollowedRenewal.parseFrom(driver.keys.readSmall("renewal.node", 1 << 20))
                    .getCertificateRequest()
                    .toByteArray();
            assertThat(NewNodeKey.fingerprint(CertificateRequest.publicKey(request)))
                    .isEqualTo(driven.member(driver.id).orElseThrow().fingerprint());
            assertThat(driver.keys.readSmall("also-trusted.pem", 1 << 20))
                    .asString()
                    .matches("(?s)(-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----\n){2}");
            assertThat(NodeIdentity.load(driver.keys).orElseThrow().trusted()).hasSize(2);
        }
    }
}
