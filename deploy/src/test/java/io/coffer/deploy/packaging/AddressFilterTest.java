package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@code coffer-address} with shell functions in the place of the programs that change the network. A file stands for the kernel's rules. */
@EnabledOnOs(OS.LINUX)
final class AddressFilterTest {
    private static final String SCRIPT = """
            nft() { if [[ $1 == list ]]; then [[ -e rules ]]; else cat > draft && mv draft rules; fi; }
            ip() { :; }
            keepalived() { exec sleep 600; }
            export -f nft ip keepalived
            exec bash "$0" addresses .
            """;

    @TempDir
    private Path directory;

    @Test
    void theFilterReturnsAfterTheFirewallHasFlushedIt() throws Exception {
        Files.writeString(directory.resolve("addresses"), "1\n192.0.2.100 eth0 100 150 192.0.2.1 192.0.2.2\n");
        Path rules = directory.resolve("rules");
        Path program = Path.of("src/main/package/bin/coffer-address").toAbsolutePath();
        Process process = new ProcessBuilder("bash", "-c", SCRIPT, program.toString())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            await().until(() -> Files.exists(rules));
            Files.delete(rules);

            await().atMost(Duration.ofSeconds(30)).until(() -> Files.exists(rules));
            assertThat(rules).content().contains("ip saddr 192.0.2.100 tcp flags == rst | ack");
        } finally {
            process.destroy();
            process.waitFor();
        }
    }
}
