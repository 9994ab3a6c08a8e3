package io.coffer.deploy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The file {@code cluster.json} of docs/internals/formats/local-cluster.md. */
final class ClusterLayoutFormatTest {
    private static final byte[] GOLDEN = """
            {"nodes": [
              {"name": "metaserver-1", "role": "METASERVER", "address": "127.0.0.1:1", "peerAddress": "127.0.0.1:2", "adminAddress": "127.0.0.1:3"},
              {"name": "gateway-1", "role": "GATEWAY", "address": "127.0.0.1:9000", "peerAddress": "", "adminAddress": "127.0.0.1:9001"}
            ]}
            """.getBytes(StandardCharsets.UTF_8);
    private static final ClusterLayout LAYOUT = new ClusterLayout(List.of(
            new ClusterNode("metaserver-1", Node.Role.METASERVER, "127.0.0.1:1", "127.0.0.1:2", "127.0.0.1:3"),
            new ClusterNode("gateway-1", Node.Role.GATEWAY, "127.0.0.1:9000", "", "127.0.0.1:9001")));

    private final CrashableFileSystem directory = new CrashableFileSystem();

    @Test
    void isThisDocument() throws Exception {
        directory.replace("cluster.json", GOLDEN);
        assertThat(ClusterLayout.read(directory)).contains(LAYOUT);
        LAYOUT.write(directory);
        assertThat(JsonMapper.shared().readTree(directory.readSmall("cluster.json", 10_000)))
                .isEqualTo(JsonMapper.shared().readTree(GOLDEN));
    }
}
