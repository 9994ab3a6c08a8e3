package io.coffer.deploy.observe;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.config.GatewayConfig;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ShownSettingsTest {
    @Test
    void everySecretOfAConfigurationIsHidden() throws Exception {
        String yaml = """
                node: {name: gw-1, token: PLANTED}
                s3: {region: eu-lab-1}
                tracing: {endpoint: 'https://collector:4318/?auth=PLANTED', headers: 'Authorization=Bearer PLANTED'}
                tls:
                  acme:
                    directory: 'https://ca.example.org/directory'
                    agree-to-terms: true
                    names: [s3.example.org]
                    eab-key-id: lab
                    eab-secret: PLANTEDPLANTEDPLANTEDPLANTEDPLANTEDPLANTEDPLANTE
                encryption:
                  root-key: PLANTED
                  vault: {address: 'https://user:PLANTED@vault:8200', token: PLANTED}
                audit:
                  webhook: {url: 'https://logs.example.org/PLANTED', token: PLANTED}
                alarms:
                  email: {server: 'mail:587', from: a@example.org, to: [b@example.org], user: coffer, password: PLANTED}
                  webhook: {url: 'https://PLANTED.example.org/', token: PLANTED, ca-file: /etc/ca.pem}
                federation:
                  ldap: {urls: ['ldaps://ldap'], account: staff, user-base: dc=lab, bind-dn: cn=coffer, bind-password: PLANTED}
                  openid:
                    - {name: sso, issuer: 'https://sso.example.org', client-ids: [coffer], account: staff}
                """;

        String shown = ShownSettings.of(
                ConfigLoader.load(GatewayConfig.class, new ConfigSource("test", yaml, Map.of(), Set.of())));

        assertThat(shown).doesNotContain("PLANTED");
        assertThat(shown.lines())
                .contains(
                        "node.name: gw-1",
                        "node.token: [hidden]",
                        "delivery.purge-hook: (not set)",
                        "s3.region: eu-lab-1",
                        "s3.max-requests: 1024",
                        "encryption.vault.address: https://[hidden]@vault:8200",
                        "alarms.email.server: mail:587",
                        "alarms.webhook.ca-file: /etc/ca.pem",
                        "federation.openid[0].name: sso");
    }
}
