package io.coffer.gateway.store.remote;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

final class RemotesTest {
    private static final String ENDPOINT = "http://127.0.0.1:9000";

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(System::currentTimeMillis).upgraded();

    @AutoClose
    private final Remotes remotes = new Remotes(
            new MetadataService(metadata, InstantSource.system(), SecureRandom::new, Duration.ofSeconds(10)),
            new Sealer(new byte[32], new SecureRandom()),
            Outbound.DEFAULT.tenants());

    @Test
    void aNewBandwidthOrNewAccountsEndNoCall() throws Exception {
        RemoteClient first = set(ENDPOINT, "secret", List.of("*"), 1 << 20);

        assertThat(set(ENDPOINT, "secret", List.of(), 5 << 20)).isSameAs(first);
        assertThat(first.remote().accounts()).isEmpty();
        assertThat(remotes.knownBandwidth("dr")).isEqualTo(5 << 20);
    }

    @Test
    void aNewSecretKeyOrEndpointGetsANewClient() throws Exception {
        RemoteClient first = set(ENDPOINT, "secret", List.of(), 0);
        RemoteClient second = set(ENDPOINT, "another", List.of(), 0);

        assertThat(second).isNotSameAs(first);
        assertThat(set("http://127.0.0.1:9001", "another", List.of(), 0)).isNotSameAs(second);
    }

    private RemoteClient set(String endpoint, String secretKey, List<String> accounts, long bandwidth)
            throws Exception {
        remotes.put(remotes.sealed(
                new Remote("dr", endpoint, "eu-1", false, "", accounts, bandwidth, "KEY", ""), secretKey));
        return remotes.client("dr");
    }
}
