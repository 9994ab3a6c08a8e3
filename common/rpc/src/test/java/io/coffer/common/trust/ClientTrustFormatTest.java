package io.coffer.common.trust;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.seal.ClusterKey;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ClientTrustFormatTest {
    private final SecureRandom random = new SecureRandom();

    private static String base64(X509Certificate certificate) throws Exception {
        return Base64.getEncoder().encodeToString(certificate.getEncoded());
    }

    @Test
    void theLinesHaveTheSwitchAndThenEachAuthorityWithItsGrants() throws Exception {
        X509Certificate former = new TestAuthority().authority().certificate();
        X509Certificate next = new TestAuthority().authority().certificate();
        ConstrainedAuthority granted =
                new ConstrainedAuthority(former, List.of()).permitting(List.of(List.of("store-1")), random);
        ConstrainedAuthority.Grant grant = granted.grants().getFirst();
        ClientTrust trust = new ClientTrust(
                List.of(granted, new ConstrainedAuthority(next, List.of())), false, true, 2, 1_700_000_000_000L);
        String text = "true\t2\t1700000000000\tfalse\n%s\t%s\t%s\t%s\t%s\t%s\n%s\n"
                .formatted(
                        base64(former),
                        base64(grant.intermediate()),
                        base64(grant.guard()),
                        base64(grant.bypass()),
                        base64(grant.barrier()),
                        base64(grant.root()),
                        base64(next));

        assertThat(StandardCharsets.US_ASCII.decode(trust.encode()).toString()).isEqualTo(text);
        assertThat(ClientTrust.decode(StandardCharsets.US_ASCII.encode(text))).isEqualTo(trust);
        assertThat(ClientTrust.decode(StandardCharsets.US_ASCII.encode("false\t0\t0\tfalse\n")))
                .isEqualTo(ClientTrust.NONE);
    }

    @Test
    void theHostKeysFollowTheSealingVersionOnlyAtASwitch() {
        ClusterKey first = ClusterKey.make(random);
        ClusterKey shared = first.with(ClusterKey.make(random));
        ClusterKey renewed = shared.sealingWithNewest();
        assertThat(ClientTrust.NONE.awaitsSwitch(shared)).isFalse();
        assertThat(ClientTrust.NONE.awaitsSwitch(renewed)).isTrue();
        assertThat(ClientTrust.NONE.versionIn(renewed)).isEqualTo(first);

        ClientTrust switched = ClientTrust.NONE.switching(renewed, 5).switching(renewed, 6);
        assertThat(switched).isEqualTo(new ClientTrust(List.of(), false, false, 1, 5));
        assertThat(switched.versionIn(renewed)).isEqualTo(renewed.newest());
    }
}
