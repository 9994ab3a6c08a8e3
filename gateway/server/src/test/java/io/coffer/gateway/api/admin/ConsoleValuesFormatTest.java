package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.feature.health.KnownCertificate;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** The bytes of the named values for branding, and of {@code certificates/NODE}. */
final class ConsoleValuesFormatTest extends AdminFixture {

    @Test
    void theBranding() throws Exception {
        done(run("PUT", "/v1/branding", "{\"name\":\"Tresor\",\"accent\":\"#0B7285\",\"logo\":\"data:;base64,/9j/\"}"));
        assertThat(NamedValue.ofText(metadata, "branding").read().value())
                .isEqualTo("Tresor\n#0b7285\ndata:image/jpeg;base64,/9j/\n");
    }

    @Test
    void theBrandingAndTheHostsOfATenant() throws Exception {
        ok("POST", "/v1/tenants", "{\"name\":\"mall\"}");
        done(run("PUT", "/v1/tenants/MALL/branding", "{\"name\":\"Vault\"}"));
        done(run("PUT", "/v1/tenants/MALL/branding/hosts", "{\"hosts\":\"b.example, A.example.\"}"));
        assertThat(NamedValue.ofText(metadata, "tenant-branding/mall").read().value())
                .isEqualTo("Vault\n\n\n");
        assertThat(NamedValue.ofText(metadata, "branded-hosts").read().value())
                .isEqualTo("a.example\tmall\nb.example\tmall\n");
    }

    @Test
    void theCertificatesOfAProcessAreWrittenOnce() throws Exception {
        NodeId node = new NodeId(new UUID(0, 1));
        health.certificates()
                .include(() -> List.of(
                        new KnownCertificate(KnownCertificate.Kind.TLS, "a\nb", Instant.ofEpochMilli(7)),
                        new KnownCertificate(KnownCertificate.Kind.NODE, "node certificate", Instant.ofEpochMilli(8))));
        health.certificates().report(node);
        health.certificates().report(node);
        assertThat(NamedValue.ofText(metadata, "certificates/" + node).read())
                .isEqualTo(new NamedValue.Stored<>(1, "NODE\t8\tnode certificate\nTLS\t7\ta?b\n"));
    }
}
