package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.GivenKeys;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.feature.config.Component;
import io.coffer.gateway.feature.config.HostSettings;
import io.coffer.gateway.feature.config.NodeSettings;
import io.coffer.gateway.feature.config.SettingKey;
import io.coffer.gateway.feature.config.SettingKeys;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The bound on retentions that the cluster stores, with an imitated component. {@code ClusterSettingsIT} has the real one. */
final class LongestRetentionTest extends ActsFixture {
    private static final String KEY = LockSettings.LONGEST_RETENTION;

    @BeforeEach
    void prepare() {
        configureHost(true);
        s3Done("PUT /locked", "x-amz-bucket-object-lock-enabled", "true");
    }

    private void configureHost(boolean allowed) {
        Component.Binder binder = stored -> new Component.Candidate(
                Map.of(),
                _ -> gateway.locks().configure(stored.containsKey(KEY) ? Durations.parse(stored.get(KEY)) : null));
        gateway.settings()
                .load(new HostSettings(
                        Optional.of(allowed),
                        () -> new SettingKeys(List.of(
                                new SettingKey("locks", "longest-retention", SettingKey.Kind.TEXT, false, "", ""))),
                        List.of(new Component("locks", true, false, binder, List::of)),
                        () -> new NodeSettings(
                                "gateway",
                                List.of(
                                        new NodeSettings.Value(KEY, "", GivenKeys.Source.DEFAULT, ""),
                                        new NodeSettings.Value("tls.enabled", "true", GivenKeys.Source.FILE, "")),
                                List.of())));
    }

    private static String bound(String length) {
        return "POST config {'set':{'%s':'%s'}}".formatted(KEY, length);
    }

    private FakeExchange lock(int days) {
        return s3(
                "PUT /locked/a x",
                "x-amz-object-lock-mode",
                "COMPLIANCE",
                "x-amz-object-lock-retain-until-date",
                Instant.ofEpochMilli(now).plus(Duration.ofDays(days)).toString());
    }

    private static String defaultRetention(int years) {
        return "PUT /locked?object-lock <ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                + "<Mode>COMPLIANCE</Mode><Years>" + years
                + "</Years></DefaultRetention></Rule></ObjectLockConfiguration>";
    }

    private String review(String field) {
        JsonNode check = call("GET hardening")
                .path("items")
                .valueStream()
                .filter(one -> one.path("id").asString().equals("longest-retention"))
                .findFirst()
                .orElseThrow();
        return check.path(field).asString();
    }

    @Test
    void everyChangeNeedsApproval() {
        requireApprovals();
        needsApproval(Act.CHANGE_SAFEGUARDS, bound("400d"));
        assertThat(lock(400).status()).isEqualTo(200);
        assertThat(lock(401).text()).contains("at most 400 d", "config set locks longest-retention=");
        assertThat(s3(defaultRetention(2)).text()).contains("at most 400 d");

        needsApproval(Act.CHANGE_SAFEGUARDS, bound("90d"));
        assertThat(lock(91).status()).isEqualTo(400);

        assertThat(needsApproval(Act.CHANGE_SAFEGUARDS, bound("13 weeks")).toString())
                .contains(KEY, "13 weeks");
        assertThat(lock(91).status()).isEqualTo(200);
        ask("POST config {'unset':'locks','force':true,'set':{'%s':'92d'}}".formatted(KEY));
        ask("POST config {'unset':'" + KEY + "'}");
        assertThat(lock(92).status()).isEqualTo(400);
        needsApproval(Act.CHANGE_SAFEGUARDS, "POST config {'unset':'locks'}");
        assertThat(lock(36_000).status()).isEqualTo(200);
    }

    @Test
    void theReviewProposesALengthThatEveryBucketKeepsTo() {
        assertThat(review("state")).isEqualTo("MISSING");
        assertThat(review("remedy")).contains("'coffer admin config set locks longest-retention=400d'");

        call("POST backup-targets {'bucket':'veeam','program':'veeam','longestLock':'12001h'}");
        assertThat(review("remedy")).contains("=501d'");
        assertThat(review("finding")).contains("bucket veeam");

        s3Done(defaultRetention(7));
        assertThat(review("remedy")).contains("=2557d'");
        assertThat(review("finding")).contains("bucket locked");

        call(bound("2557d"));
        assertThat(review("state")).isEqualTo("MET");
    }

    @Test
    void aHostThatIgnoresStoredSettingsGetsTheAdviceForItsFile() {
        configureHost(false);
        assertThat(review("remedy"))
                .startsWith("Set locks.longest-retention to 400d in the configuration")
                .doesNotContain("config set");
    }

    @Test
    void anEarlierDefaultRetentionStillTakesWrites() {
        s3Done(defaultRetention(7));
        call(bound("400d"));
        s3Done("PUT /locked/a x");
    }

    @Test
    void theLongestLockOfATargetCannotExceedIt() {
        call(bound("90d"));
        String setUp = "POST backup-targets {'bucket':'veeam','program':'veeam','longestLock':'%s'}";
        assertThat(send(setUp.formatted("91d")).text()).contains("--longest-lock", "at most 90 d");
        assertThat(call("GET buckets").toString()).doesNotContain("veeam");
        call(setUp.formatted("90d"));
        refused(send("PUT backup-targets/veeam {'longestLock':'91d'}"), 400, "InvalidArgument");
    }
}
