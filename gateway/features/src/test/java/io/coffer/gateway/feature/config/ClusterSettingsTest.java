package io.coffer.gateway.feature.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.relay.Relay;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.unit.Durations;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.peer.Peers;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Nodes with one imitated component. {@code ClusterSettingsIT} has the real ones. */
final class ClusterSettingsTest {
    private static final SettingKeys KEYS = new SettingKeys(List.of(
            new SettingKey("log", "url", SettingKey.Kind.TEXT, true, "", ""),
            new SettingKey("log", "label", SettingKey.Kind.TEXT, false, "", ""),
            new SettingKey("log", "timeout", SettingKey.Kind.TEXT, false, "5 s", ""),
            new SettingKey("log", "token", SettingKey.Kind.SECRET, false, "", "")));

    private static final Map<String, String> FIRST = Map.of("log.url", "one", "log.token", "hush-hush");

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> 1_700_000_000_000L).upgraded();

    private final MetadataService metadata = new MetadataService(
            group, InstantSource.fixed(Instant.ofEpochMilli(1_700_000_000_000L)), Random::new, Duration.ofSeconds(5));

    private final class TestNode {
        final ClusterSettings settings;
        Map<String, String> applied = Map.of();

        TestNode(Optional<Boolean> allowed, boolean fixed, int clusterKey) {
            byte[] key = new byte[ClusterKey.BYTES];
            key[0] = (byte) clusterKey;
            settings = new ClusterSettings(
                    metadata,
                    () -> ClusterMap.EMPTY,
                    new Sealer(key, new SecureRandom()),
                    new Peers(new NodeId(new UUID(0, 1)), "gw", Relay.NONE));
            Component log = new Component("log", true, fixed, this::bind, List::of);
            settings.watch().load(new HostSettings(allowed, () -> KEYS, List.of(log), HostSettings.NONE.report()));
        }

        private Component.Candidate bind(Map<String, String> values) {
            Component.Probe probe = () -> {
                if (values.containsValue("refusing")) {
                    throw new IOException("wrong token " + values.get("log.token"));
                }
                return "It works.";
            };
            return new Component.Candidate(Map.of("log", probe), _ -> applied = values);
        }

        void set(Map<String, String> values) throws Exception {
            settings.change(new SettingsChange(values, List.of(), false), "ann", _ -> {});
        }
    }

    private TestNode open() {
        return new TestNode(Optional.of(true), false, 0);
    }

    @Test
    void theStoredTextKeepsItsFormat() {
        String text = "arn%3Aann\nlog.label\tplain\ta+b%0A%C3%BC\nlog.token\tsealed\tAQ%2B%3D\n";
        StoredSettings settings = new StoredSettings(
                "arn:ann",
                Map.of(
                        "log.token",
                        new StoredSettings.Value("AQ+=", true),
                        "log.label",
                        new StoredSettings.Value("a b\nü", false)));
        assertThat(StandardCharsets.UTF_8.decode(settings.encode()).toString()).isEqualTo(text);
        assertThat(StoredSettings.decode(StandardCharsets.UTF_8.encode(text))).isEqualTo(settings);
    }

    @Test
    void aBoundOnLocksThatWasStoredAsPastedStaysReadable() {
        for (String pasted : List.of(
                "'400 d'",
                "\"400 d\"",
                "\u201c400 d\u201d",
                "\u201e400 d\u201c",
                "\u00ab 400 d \u00bb",
                "400 d\u200b")) {
            StoredSettings.Value value = new StoredSettings.Value(pasted, false);
            StoredSettings stored =
                    new StoredSettings("ann", Map.of(LockSettings.LONGEST_RETENTION, value, "log.label", value));

            Map<String, StoredSettings.Value> read =
                    StoredSettings.decode(stored.encode()).values();

            assertThat(Durations.parse(read.get(LockSettings.LONGEST_RETENTION).text()))
                    .isEqualTo(Duration.ofDays(400));
            assertThat(read).containsEntry("log.label", value);
        }
    }

    @Test
    void aDurationIsStoredInASpellingThatEarlierReleasesRead() throws Exception {
        TestNode node = open();
        Map<String, String> typed = Map.of("log.timeout", "1,5 minutes", "log.label", "2 weeks");
        node.set(typed);
        assertThat(node.settings.stored()).isEqualTo(Map.of("log.timeout", "90 s", "log.label", "2 weeks"));
        assertThat(node.settings
                        .compare(new SettingsChange(typed, List.of(), false))
                        .changes())
                .isEmpty();

        node.set(Map.of("log.timeout", "120s"));
        assertThat(node.settings.stored()).containsEntry("log.timeout", "120s");
    }

    @Test
    void aSecretIsSealedAndFollowsNoNewAddress() throws Exception {
        TestNode node = open();
        node.set(FIRST);
        assertThat(NamedValue.ofText(metadata, ValueNames.SETTINGS).read().value())
                .contains("one")
                .doesNotContain("hush");
        assertThatThrownBy(() -> node.set(Map.of("log.url", "two"))).hasMessageContaining("give log.token again");
        assertThatThrownBy(() -> node.settings.test(new SettingsChange(Map.of("log.url", "two"), List.of(), true)))
                .hasMessageContaining("give log.token again");
        assertThatThrownBy(() -> node.set(Map.of("log.url", "two", "log.token", "[hidden]")))
                .hasMessageContaining("needs its real value");
        assertThatThrownBy(() -> node.set(Map.of("log.label", "refusing")))
                .hasMessage("the test of log has failed: wrong token [hidden]");
        assertThat(open().applied).isEqualTo(FIRST);

        node.set(Map.of("log.url", "two", "log.token", "hush-hush"));
        assertThat(node.applied).containsEntry("log.url", "two");
    }

    @Test
    void anOlderStoreNeedsThePermissionOfEachHost() throws Exception {
        TestNode silent = new TestNode(Optional.empty(), false, 0);
        assertThatThrownBy(() -> silent.set(FIRST)).hasMessageContaining("cluster-settings: true");
        open().set(FIRST);
        assertThatThrownBy(silent.settings.watch()::step).hasMessageContaining("set cluster-settings to true or false");
        assertThat(silent.applied).isEmpty();

        NamedValue.ofText(metadata, ValueNames.SETTINGS_ALLOWED).replace(0, "true");
        silent.settings.watch().step();
        assertThat(silent.applied).isEqualTo(FIRST);
        for (TestNode own :
                List.of(new TestNode(Optional.of(false), false, 0), new TestNode(Optional.of(true), true, 0))) {
            own.settings.watch().step();
            assertThat(own.applied).isEmpty();
        }
    }

    @Test
    void aNodeStartsWithoutTheClusterKeyAndAsksForTheSecret() throws Exception {
        open().set(FIRST);
        TestNode node = new TestNode(Optional.of(true), false, 1);
        assertThatThrownBy(node.settings.watch()::step).hasMessageContaining("log.token cannot be unsealed");
        assertThat(node.settings.survey().problems()).hasSize(1);
        node.set(Map.of("log.token", "hush-hush"));
        node.settings.watch().step();
        assertThat(node.applied).isEqualTo(FIRST);
    }

    @Test
    void aNodeStartsWithoutMetadataAndCatchesUp() throws Exception {
        open().set(FIRST);
        // Unlike silence, this refusal makes the metadata unavailable without a wait.
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NODE_REMOVED, ""))
                .times(1));
        TestNode node = open();
        assertThat(node.applied).isEmpty();
        assertThat(node.settings.survey().problems()).singleElement().asString().contains("not been read");
        node.settings.watch().step();
        assertThat(node.applied).isEqualTo(FIRST);
        assertThat(node.settings.survey().problems()).isEmpty();
    }
}
