package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.config.RootCredentials;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PodTokenTest {
    @Test
    void aRefusedPodExplainsTheRemedyAndTakesAGivenToken(@TempDir Path run) throws Exception {
        String token = "0123456789ab." + "A".repeat(43) + "." + "A".repeat(43);
        Path given = Files.writeString(run.resolve("given-token"), token.substring(0, 30));
        HttpServer peer =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/", exchange -> {
                    Files.writeString(given, token + "\n");
                    byte[] body = "{\"error\":{\"code\":\"SecondFactorRequired\",\"message\":\"refused\"}}"
                            .getBytes(StandardCharsets.UTF_8);
                    exchange.sendResponseHeaders(403, body.length);
                    exchange.getResponseBody().write(body);
                    exchange.close();
                });
        peer.start();
        List<String> log = new ArrayList<>();
        try {
            assertThat(new PodCommand()
                            .awaitToken(
                                    List.of(URI.create("http://127.0.0.1:"
                                            + peer.getAddress().getPort())),
                                    new RootCredentials("ROOTKEY", "the-secret-of-the-root", false),
                                    RealFileSystem.at(run.toString()),
                                    log::add))
                    .isEqualTo(token);
        } finally {
            peer.stop(0);
        }
        assertThat(log)
                .satisfiesExactly(
                        line -> assertThat(line).contains("not a join token"),
                        line -> assertThat(line).contains("token create", "/run/coffer/given-token"));
    }
}
