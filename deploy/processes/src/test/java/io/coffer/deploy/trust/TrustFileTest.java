package io.coffer.deploy.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TrustFileTest {
    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority authority =
            CertificateAuthority.make(new ClusterId(new UUID(1, 1)), Instant.now(), random);
    private long nanos;

    @TempDir
    Path etc;

    @Test
    void aReplacedRootStaysForAMomentAndTheOperatorsCertificateForEver() throws Exception {
        TlsIdentity.loadOrMake(RealFileSystem.at(etc), List.of("own"), Instant.now());
        String own = Files.readString(etc.resolve(TlsIdentity.CERTIFICATE_FILE));
        String former = ConstrainedAuthority.pem(List.of(authority.certificate()));
        String roots = ConstrainedAuthority.pem(new ConstrainedAuthority(authority.certificate(), List.of())
                .permitting(List.of(List.of("store-1")), random)
                .roots());
        Path file =
                Files.writeString(Files.createDirectory(etc.resolve("trust")).resolve("ca.pem"), former + own);
        TrustFile kept = TrustFile.beside(etc.resolve("node.yaml").toString(), () -> nanos);

        kept.keep("");
        assertThat(file).hasContent(former + own);
        kept.keep(roots);
        assertThat(file).hasContent(roots + former + own);
        nanos += TrustFile.GRACE.toNanos();
        kept.keep(roots);
        assertThat(file).hasContent(roots + own);
        assertThat(Files.getPosixFilePermissions(file)).contains(PosixFilePermission.OTHERS_READ);
    }
}
