package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.server.RestoreCommand;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.request.QueryParameters;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.PooledClient;
import io.coffer.gateway.core.outbound.Trust;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Starts single-node deployments in this process, and sends them requests and commands. A command returns its exit code and its output. */
public final class LocalStores {
    private static final String ACCESS_KEY = "AKIACOFFERTEST000000";
    private static final String SECRET_KEY = "a-secret-for-tests";

    private LocalStores() {}

    static CofferServer start(List<Path> directories) throws Exception {
        return start(directories, new AcceptedLosses(false, false));
    }

    static CofferServer start(List<Path> directories, AcceptedLosses accepted) throws Exception {
        List<String> paths = directories.stream().map(path -> "'" + path + "'").toList();
        String yaml = "directories: " + paths + "\ns3:\n  address: 127.0.0.1:0\nadmin:\n  address: 127.0.0.1:0\n";
        return CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY),
                accepted);
    }

    static byte[] send(CofferServer server, String method, String key, byte[] body) throws Exception {
        RequestSigner signer = new RequestSigner(ACCESS_KEY, Secret.of(SECRET_KEY), "us-east-1", "s3");
        String path = key.isEmpty() ? "/bucket" : "/bucket/" + key;
        try (PooledClient http = new PooledClient(Trust.SYSTEM, Duration.ofSeconds(10))) {
            HttpResponse<byte[]> answer = http.send(
                    signer.httpRequest(
                            server.s3(),
                            method,
                            path,
                            QueryParameters.EMPTY,
                            Headers.EMPTY,
                            body,
                            System.currentTimeMillis()),
                    HttpResponse.BodyHandlers.ofByteArray(),
                    Duration.ofMinutes(2));
            assertThat(answer.statusCode())
                    .as(() -> new String(answer.body(), StandardCharsets.UTF_8))
                    .isBetween(200, 299);
            return answer.body();
        }
    }

    static String admin(CofferServer server, String... words) {
        Stream<String> access =
                Stream.of("--admin", server.admin().toString(), "--access-key", ACCESS_KEY, "--secret-key", SECRET_KEY);
        return run(Stream.concat(Stream.of(words), access).toArray(String[]::new));
    }

    /** An admin command that needs no server. */
    public static String run(String... words) {
        return execute(new AdminCommand().commandLine(words).getCommandSpec(), words);
    }

    static String restore(String... words) {
        return execute(new RestoreCommand(), words);
    }

    private static String execute(Object command, String... words) {
        StringWriter out = new StringWriter();
        int code = new CommandLine(command)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        return code + " " + out;
    }
}
