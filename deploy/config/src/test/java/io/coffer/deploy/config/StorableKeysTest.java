package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.feature.config.SettingKey;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

final class StorableKeysTest {
    private static List<String> paths(Predicate<SettingKey> condition) {
        return StorableKeys.all().all().stream()
                .filter(condition)
                .map(SettingKey::path)
                .toList();
    }

    @Test
    void everySecretIsKnownAsOne() {
        assertThat(paths(SettingKey::isSecret))
                .containsExactlyInAnyOrder(
                        "tls.acme.eab-secret",
                        "audit.webhook.url",
                        "audit.webhook.token",
                        "alarms.email.password",
                        "alarms.webhook.url",
                        "alarms.webhook.token",
                        "federation.ldap.bind-password",
                        "federation.openid.NAME.console.client-secret",
                        "federation.keystone.password");
    }

    @Test
    void onlyTheLongestRetentionIsStorableAmongTheKeysOfLocks() {
        assertThat(paths(key -> key.path().startsWith("locks"))).containsExactly("locks.longest-retention");
    }

    @Test
    void noKeyNamesAFileOrAProgramOrLimitsTheAuditLog() {
        assertThat(paths(key -> key.meaning().isEmpty() || key.meaning().matches("(?s).*\\b(file|program)\\b.*")))
                .isEmpty();
        for (String key : List.of(
                "audit.file.enabled",
                "audit.refusals-per-minute",
                "outbound.forbidden",
                "cluster-settings",
                "federation.certificates.account",
                "federation.openid.a.name",
                "federation.openid.A.issuer")) {
            assertThat(StorableKeys.all().find(key)).as(key).isEmpty();
        }
    }
}
