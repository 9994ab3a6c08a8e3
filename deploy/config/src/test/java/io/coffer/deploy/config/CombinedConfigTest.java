package io.coffer.deploy.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Sources;
import io.coffer.common.unit.DataSize;
import io.coffer.metaserver.background.group.SplitLimits;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CombinedConfigTest {
    private static CombinedConfig load(String yaml) throws ConfigException {
        return CombinedConfig.load(new ConfigSource("node.yaml", yaml, Map.of(), Set.of()));
    }

    private static ConfigSource sample(String name) throws ConfigException {
        return ConfigSource.ofFile(
                Sources.root()
                        .resolve("deploy/src/main/package/conf/" + name + ".yaml")
                        .toString(),
                Map.of(),
                Set.of());
    }

    @Test
    void eachSettingGoesToTheRolesThatKnowIt() throws Exception {
        CombinedConfig config = load("""
        roles: [dataserver, gateway]
        node: {name: one, directory: /state}
        dataserver: {name: old, directory: /old, admin: "127.0.0.1:2"}
        admin: {address: "127.0.0.1:1"}
        s3: {max-requests: 9, sosapi: true}
        scrub-period: 3d
        """);

        assertThat(config.process().roles()).containsExactly(Node.Role.GATEWAY, Node.Role.DATASERVER);
        assertThat(List.of(
                        config.gateway().node().name(), config.gateway().node().directory()))
                .containsExactly("one-gateway", "/state/gateway");
        assertThat(List.of(
                        config.dataserver().node().name(),
                        config.dataserver().node().directory()))
                .containsExactly("old", "/old");
        assertThat(List.of(
                        config.gateway().admin(),
                        config.dataserver().admin(),
                        config.metaserver().admin()))
                .extracting(admin -> admin.address().port())
                .containsExactly(1, 2, 9102);
        assertThat(config.gateway().s3().maxRequests()).isEqualTo(9);
        assertThat(config.metaserver().switches())
                .isEqualTo(config.gateway().switches())
                .isNotEqualTo(new GatewayConfig().switches());
        assertThat(List.of(
                        config.metaserver().scrubPeriod(), config.dataserver().scrubPeriod()))
                .containsOnly(Duration.ofDays(3));
    }

    @Test
    void theManualsLineForATrustedNetworkCanBeAppendedToTheFile() throws Exception {
        CombinedConfig config = load("node: {name: one}\nnode.trusted-networks: [10.1.0.0/24, fd00:1::/64]");

        for (NodeConfig node :
                List.of(config.gateway().node(), config.dataserver().node())) {
            assertThat(node.trusted())
                    .accepts(InetAddress.ofLiteral("10.1.0.5"), InetAddress.ofLiteral("fd00:1::5"))
                    .rejects(InetAddress.ofLiteral("10.1.1.5"), InetAddress.ofLiteral("fd00:2::5"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "node.trusted-networks",
        "s3.proxies",
        "s3.forwarded.from",
        "outbound.allowed-for-tenants",
        "admin.console.metrics-from"
    })
    void noSettingTrustsMuchOfTheInternet(String key) throws Exception {
        load(key + ": [10.0.0.0/8, 'fc00::/7', '2001:db8::/32']");
        for (String range : List.of("10.1.0.0/2", "10.1.0.0/0", "2001:db8::/6", "0.0.0.0/0", "::/0")) {
            if (key.endsWith("metrics-from") && range.matches("[0.:]+/0")) {
                load(key + ": ['" + range + "']");
            } else {
                assertThatThrownBy(() -> load(key + ": ['" + range + "']"))
                        .isInstanceOf(ConfigException.class)
                        .hasMessageContaining("would trust much of the internet with '" + range + "'");
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"host-1", "10.1.0/24", "10.1.0.0/33", "''"})
    void aTrustedNetworkThatIsNoAddressIsQuotedInTheRefusal(String network) {
        assertThatThrownBy(() -> load("node.trusted-networks: ['" + network + "']"))
                .isInstanceOf(ConfigException.class)
                .hasMessageStartingWith("node.yaml:1: node: trusted-networks takes addresses")
                .hasMessageEndingWith("not '" + network + "'");
    }

    @Test
    void theLimitsOfSplitsComeFromTheFileAndFromVariables() throws Exception {
        CombinedConfig config = CombinedConfig.load(new ConfigSource(
                "node.yaml",
                "split: {rows: 50, size: 1 GiB}",
                Map.of("COFFER_SPLIT_REQUESTS_PER_SECOND", "7", "COFFER_SPLIT_BUSY_FOR", "3s"),
                Set.of()));

        assertThat(config.metaserver().split())
                .isEqualTo(new SplitLimits(50, DataSize.parse("1 GiB"), 7, Duration.ofSeconds(3)));
    }

    @Test
    void memorySettingsWinOverTheBudgetAndFitTogether() throws Exception {
        CombinedConfig config = load("memory: {buffers: 5 MiB, cache: 20 MiB}\ncache.memory: 0 B");

        assertThat(config.gateway().memory().bufferBytes()).isEqualTo(5 << 20);
        assertThat(config.gateway().cache().settings().memoryBytes()).isZero();
        assertThat(config.metaserver().memory().cacheBytes()).isEqualTo(20 << 20);
        assertThat(config.metaserver().memory().writeBufferBytes()).isEqualTo(10 << 20);
        assertThat(load("memory.write-buffer: 200 MiB").metaserver().memory().cacheBytes())
                .isEqualTo(400 << 20);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "disk: [a]|unknown key disk",
                "s3.max-request: 1|unknown key s3.max-request",
                "repair.speed: 1|unknown key repair.speed",
                "roles: []|at least one role",
                "split.rows: 1|rows must be at least 2",
                "gateway.name: a_b|gateway.name must"
            })
    void aMistakeIsNamed(String yaml, String message) {
        assertThatThrownBy(() -> load(yaml)).hasMessageContaining(message);
    }

    @Test
    void theSampleUsesTheDirectoriesOfTheSeparateSamples() throws Exception {
        CombinedConfig config = CombinedConfig.load(sample("node"));

        assertThat(config.metaserver().node().directory())
                .isEqualTo(ConfigLoader.load(MetaserverConfig.class, sample("metaserver"))
                        .node()
                        .directory());
        assertThat(config.dataserver().node().directory())
                .isEqualTo(ConfigLoader.load(DataserverConfig.class, sample("dataserver"))
                        .node()
                        .directory());
        assertThat(config.gateway().node().directory())
                .isEqualTo(ConfigLoader.load(GatewayConfig.class, sample("gateway"))
                        .node()
                        .directory());
    }
}
