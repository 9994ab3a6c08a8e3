package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.feature.address.AddressWatch;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SharedAddressRoutesTest extends AdminFixture {
    private static final String NAME = "{\"name\":\"S3.example.test\"}";

    private void becomeACluster() {
        authority = Optional.of(
                CertificateAuthority.make(new ClusterId(new UUID(1, 1)), clock.instant(), new SecureRandom())
                        .certificate());
    }

    @Test
    void onlyAClusterTakesAValidName() {
        assertThat(run("PUT", "/v1/shared-name", NAME).text()).contains("single node");
        becomeACluster();
        refused(run("PUT", "/v1/shared-name", "{\"name\":\"a b\"}"), 400, "InvalidArgument");
        refused(run("PUT", "/v1/shared-addresses/nonsense", "{}"), 400, "InvalidArgument");
        refused(run("DELETE", "/v1/shared-addresses/192.0.2.100", ""), 404, "NoSuchSharedAddress");
        assertThat(group.document(ValueNames.SHARED_ADDRESSES)).isEmpty();

        ok("PUT", "/v1/shared-name", NAME);
        assertThat(ok("GET", "/v1/shared-addresses", "").path("name").asString())
                .isEqualTo("s3.example.test");
    }

    @Test
    void aGatewayLoadsTheCertificatesOfThePresentNameAndAddresses() throws Exception {
        CertificateAuthority cluster = new TestAuthority().authority();
        for (String host : List.of("s3.example.test", "192.0.2.100", "192.0.2.101")) {
            String name = ValueNames.SHARED_HOST_CERTIFICATE + host;
            group.given()
                    .document(name, sealer.sealer().seal(name, cluster.issueShared(List.of(host), clock.instant())));
        }
        SharedAddresses shared = SharedAddresses.NONE.named("s3.example.test").with("192.0.2.100", Optional.empty(), 0);
        group.given().document(ValueNames.SHARED_ADDRESSES, shared.encode());
        ConstrainedAuthority roots = new ConstrainedAuthority(cluster.certificate(), List.of())
                .permitting(List.of(List.of("s3.example.test"), List.of("192.0.2.100")), new SecureRandom());
        group.given()
                .document(
                        ValueNames.CLIENT_TRUST,
                        ClientTrust.NONE.with(List.of(roots)).encode());
        AddressWatch watch = gateway.sharedAddresses();
        NodeId self = new NodeId(new UUID(1, 2));

        var _ = watch.loadAndFollow(self);
        var _ = watch.loadAndFollow(self);

        assertThat(watch.certificates().shared())
                .extracting(HostCertificate::label)
                .containsExactly("shared address 192.0.2.100", "shared address s3.example.test");
        assertThat(watch.certificates().changes()).isOne();

        String combined = ValueNames.SHARED_CERTIFICATE;
        group.given()
                .document(
                        combined,
                        sealer.sealer()
                                .seal(combined, cluster.issueShared(List.of("s3.example.test"), clock.instant())));
        var _ = watch.loadAndFollow(self);
        assertThat(watch.certificates().shared())
                .as("the certificate of release 0.5.0 keeps its hosts")
                .extracting(HostCertificate::label)
                .containsExactly("shared address", "shared address 192.0.2.100");
    }

    @Test
    void anAddressWithoutAHolderRaisesAnAlarmUntilItIsRemoved() {
        becomeACluster();
        group.given()
                .document(
                        ValueNames.SHARED_ADDRESSES,
                        SharedAddresses.NONE
                                .with("192.0.2.100", Optional.empty(), 0)
                                .encode());
        assertThat(ok("GET", "/v1/health", "").toString()).contains("SHARED_ADDRESS_UNHELD");
        assertThat(ok("PUT", "/v1/shared-addresses/192.0.2.100", "{\"routerId\":7}")
                        .at("/addresses/0/routerId")
                        .asInt())
                .isEqualTo(7);
        ok("DELETE", "/v1/shared-addresses/192.0.2.100", "");
        assertThat(ok("GET", "/v1/status", "").toString()).doesNotContain("192.0.2.100");
    }
}
