package io.coffer.deploy.cli.admin.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.cli.server.ServerCommand;
import io.coffer.deploy.config.ServerConfig;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AdminCredentialsTest {
    @Test
    void aServerStartsInAShellThatHasTheKeyOfTheAdminCommand(@TempDir Path temp) throws Exception {
        Map<String, String> direct =
                Map.of("COFFER_ACCESS_KEY", "id", "COFFER_SECRET_KEY", "secret", "COFFER_SESSION_TOKEN", "token");
        Map<String, String> inFiles = new HashMap<>();
        for (Map.Entry<String, String> variable : direct.entrySet()) {
            Path file = Files.writeString(temp.resolve(variable.getKey()), variable.getValue());
            inFiles.put(variable.getKey() + "_FILE", file.toString());
        }

        for (Map<String, String> shell : List.of(direct, inFiles)) {
            assertThat(AdminCredentials.ofCoffer(shell)).isEqualTo(new AdminCredentials("id", "secret", "token"));
            assertThat(serverIn(shell)).isEqualTo(serverIn(Map.of()));
        }
    }

    private static ServerConfig serverIn(Map<String, String> shell) throws Exception {
        return ConfigLoader.load(ServerConfig.class, ConfigSource.ofEnvironment(shell, ServerCommand.OTHER_VARIABLES));
    }
}
