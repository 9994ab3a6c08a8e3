package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThatNoException;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Loads the configuration files that each release accepted: those of its package, its set-up and its manual, and one for each role with all settings
 * at their defaults. The name of a file begins with its role.
 */
class ArchivedConfigurationsTest {
    static List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(Archives.DIRECTORY)) {
            return all.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void itIsStillAccepted(Path file) {
        assertThatNoException().as("%s", file).isThrownBy(() -> load(file));
    }

    private static Record load(Path file) throws ConfigException {
        ConfigSource source = ConfigSource.ofFile(file.toString(), Map.of(), Set.of());
        return switch (file.getFileName().toString().replaceFirst("-.*", "")) {
            case "server" -> ConfigLoader.load(ServerConfig.class, source);
            case "metaserver" -> ConfigLoader.load(MetaserverConfig.class, source);
            case "dataserver" -> ConfigLoader.load(DataserverConfig.class, source);
            case "gateway" -> ConfigLoader.load(GatewayConfig.class, source);
            case "node" -> CombinedConfig.load(source);
            default -> throw new IllegalArgumentException(file + " names no role");
        };
    }
}
