package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class PastedSecretsTest {
    private static final String PASTED = " the-secret\r\n";

    @Test
    void aVariableLosesTheWhiteSpaceAroundItsSecret() throws Exception {
        assertThat(SecretVariable.value(Map.of("TOKEN", PASTED), "TOKEN")).isEqualTo("the-secret");
    }

    @Test
    void soDoesASetting() throws Exception {
        ServerConfig config = ConfigLoader.load(
                ServerConfig.class,
                ConfigSource.ofEnvironment(
                        Map.of(
                                "COFFER_ALARMS_WEBHOOK_URL", "https://alarms.example/",
                                "COFFER_ALARMS_WEBHOOK_TOKEN", PASTED,
                                "COFFER_AUDIT_WEBHOOK_URL", "https://audit.example/",
                                "COFFER_AUDIT_WEBHOOK_TOKEN", PASTED,
                                "COFFER_ENCRYPTION_VAULT_ADDRESS", "https://vault.example/",
                                "COFFER_ENCRYPTION_VAULT_TOKEN", PASTED,
                                "COFFER_OUTBOUND_PROXY_URL", "http://proxy.example:3128",
                                "COFFER_OUTBOUND_PROXY_USER", "coffer",
                                "COFFER_OUTBOUND_PROXY_PASSWORD", PASTED),
                        Set.of()));

        assertThat(new String[] {
                    config.alarms().webhook().token(),
                    config.audit().webhook().token(),
                    config.encryption().vault().token(),
                    config.outbound().proxy().password()
                })
                .containsOnly("the-secret");
    }
}
