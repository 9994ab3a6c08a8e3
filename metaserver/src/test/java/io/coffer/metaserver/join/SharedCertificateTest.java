package io.coffer.metaserver.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.id.ClusterId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class SharedCertificateTest {
    private final SecureRandom random = new SecureRandom();
    private final ClusterKey key = ClusterKey.make(random);

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(WallClock.SYSTEM);

    private DocumentReply issueFor(SharedAddresses shared) throws Exception {
        metadata.given().document(ValueNames.SHARED_ADDRESSES, shared.encode());
        new SharedCertificate(metadata, key, WallClock.SYSTEM, random).issue();
        return metadata.document(ValueNames.SHARED_CERTIFICATE).orElseThrow();
    }

    @Test
    void itIsSealedAndIsReplacedOnlyForANewHost() throws Exception {
        new AuthorityDocument(metadata, key, WallClock.SYSTEM, random)
                .store(
                        CertificateAuthority.make(new ClusterId(new UUID(1, 1)), Instant.now(), random),
                        Duration.ofMinutes(1));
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
