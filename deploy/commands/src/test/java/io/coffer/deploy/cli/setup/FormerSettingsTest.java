package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.time.WallClock;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class FormerSettingsTest {
    private static final String YAML = """
            roles: [gateway]
            s3:
              address: "0.0.0.0:9000"
            admin:
              address: "0.0.0.0:9001"
            """;

    private final StringWriter out = new StringWriter();

    private String restore(String s3, String admin) {
        Machine machine = new Machine(
                Path.of("/"),
                Programs::execute,
                () -> List.of(InetAddress.ofLiteral("192.0.2.1")),
                WallClock.SYSTEM,
                Map.of(),
                Optional.empty());
        SortedMap<String, Optional<String>> given =
                new TreeMap<>(Map.of("s3.address", Optional.of(s3), "admin.address", Optional.of(admin)));
        FormerSettings settings = FormerSettings.of(
                new HostConfigurations(new TreeMap<>(Map.of("a/b/c", given)), new TreeSet<>()), machine);
        settings.show(new Dialogue(new PrintWriter(out, true), false, Optional.empty()));
        return settings.addTo(YAML, Path.of("/root.key"));
    }

    @Test
    void aPortThatWasBoundToOneAddressStaysSo() {
        assertThat(restore("192.0.2.1:9000", "127.0.0.1:9001"))
                .contains("\"192.0.2.1:9000\"", "\"127.0.0.1:9001\"")
                .doesNotContain("0.0.0.0");
    }

    @Test
    void aHostWithoutAGatewayGetsTheBoundsOfThoseWithOne() {
        SortedMap<String, Optional<String>> gateway = new TreeMap<>(
                Map.of("s3.address", Optional.of("0.0.0.0:9000"), "locks.longest-retention", Optional.of("400 d")));
        HostConfigurations hosts = new HostConfigurations(
                new TreeMap<>(Map.of("a/b/1", gateway, "a/b/2", new TreeMap<>(), "a/b/3", new TreeMap<>())),
                new TreeSet<>());

        assertThat(hosts.forHost("a/b/2").byLocation()).containsEntry("a/b/2", gateway);
    }

    @Test
    void anAddressThatTheHostLacksIsNamed() {
        assertThat(restore("0.0.0.0:9000", "192.0.2.7:9001")).isEqualTo(YAML);
        assertThat(out.toString())
                .contains("admin.address was bound only to 192.0.2.7")
                .doesNotContain("s3.address");
    }
}
