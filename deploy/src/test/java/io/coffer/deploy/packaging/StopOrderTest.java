package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** At a poweroff, systemd stops all units at once, except that it stops each one before those that it names in {@code After=}. */
final class StopOrderTest {
    @ParameterizedTest
    @CsvSource({
        "coffer-metaserver.service, coffer-dataserver.service",
        "coffer-metaserver.service, network-online.target",
        "coffer-dataserver.service, network-online.target",
        "coffer-node.service, network-online.target"
    })
    void aStoppingMetaserverStillReachesTheDataDisks(String first, String later) throws IOException {
        assertThat(Files.readAllLines(Path.of("src/main/package/systemd", first)).stream()
                        .filter(line -> line.startsWith("After="))
                        .flatMap(line -> Stream.of(line.split("[= ]"))))
                .contains(later);
    }
}
