package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.io.IOException;
import org.junit.jupiter.api.Test;

final class RestartCommandTest extends AdminCommandFixture {
    @Test
    void aHostOfAnOlderStoreIsNotRestarted() throws IOException {
        answers.put("GET /v1/upgrade", "{\"version\":" + (KnownVersions.SERVED - 1) + "}");
        try (FakeHost host = new FakeHost(working, "store-1")) {
            host.environment.putAll(environment);
            host.write("etc/coffer/admin.properties", "address=" + environment.get("COFFER_ADMIN"));
            host.write("etc/coffer/node.yaml", """
                    roles: [gateway]
                    node: {name: store-1, directory: %s, metaservers: ["127.0.0.1:%d"]}
                    """.formatted(host.root.resolve("node"), host.ports.get("rpc")));
            host.pretendToRun();

            FakeHost.Run refused = host.restart("--wait", "0s");

            assertThat(refused.err())
                    .startsWith("coffer: this host was not restarted: this store has cluster version 7")
                    .doesNotContain("--force");
            assertThat(refused.exitCode()).isOne();
            assertThat(requests).containsExactly("GET /v1/upgrade");
            assertThat(host.commands).noneMatch(command -> command.startsWith("systemctl restart"));
        }
    }
}
