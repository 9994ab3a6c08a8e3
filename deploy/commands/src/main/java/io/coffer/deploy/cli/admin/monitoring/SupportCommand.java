package io.coffer.deploy.cli.admin.monitoring;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.client.SavedFile;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.gateway.core.outbound.PooledClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.json.JsonMapper;

/** {@code coffer admin support}. */
@Command(name = "support", description = "Information for troubleshooting.", synopsisSubcommandLabel = "COMMAND")
public final class SupportCommand extends Noun {
    private static final String README = "README.txt";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** The refusals of a process that cannot check the caller's key, because the metadata do not answer. */
    private static final Set<String> UNAVAILABLE = Set.of("ServiceUnavailable", "SlowDown", "InternalError");

    @Command(
            name = "bundle",
            description =
                    "Save the state of the cluster and the settings, logs, threads and metrics of its nodes in a ZIP file, without secrets.")
    int bundle(
            @Parameters(
                            paramLabel = "FILE",
                            arity = "0..1",
                            description = "A new file, or a directory for it. Default: coffer-support-TIME.zip")
                    @Nullable
                    File place,
            @Option(
                            names = "--node",
                            paramLabel = "NODE",
                            defaultValue = "",
                            description = "The name or id of one node. Default: all nodes")
                    String node)
            throws AdminFailure {
        String time = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString().replaceAll("[-:]", "");
        SavedFile target = SavedFile.of(place == null ? new File(".") : place, "coffer-support-" + time + ".zip");
        if (target.file().exists()) {
            throw new AdminFailure(target.file() + " exists already");
        }
        try (AdminClient client = admin.client()) {
            try {
                client.download(Map.of("node", node), target, "support-bundle");
            } catch (AdminFailure e) {
                if (!UNAVAILABLE.contains(e.code())) {
                    throw e;
                }
                target.save(new ByteArrayInputStream(withoutKey(String.valueOf(e.getMessage()))));
            }
            print(target.file());
        } catch (IOException e) {
            throw new AdminFailure(target.file() + " was not saved: " + e.getMessage());
        }
        return 0;
    }

    /** An archive of the answers that the called process gives to anybody. */
    private byte[] withoutKey(String refusal) throws AdminFailure, IOException {
        URI server = admin.connection().address();
        StringBuilder readme = new StringBuilder(
                """
                Reduced support bundle, made by the command of Coffer %s at %s

                Missing:
                - the state of the cluster and the reports of all nodes: %s:%d cannot serve admin requests: %s
                """.formatted(ProgramVersion.text(), Instant.now(), server.getHost(), server.getPort(), refusal));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PooledClient http = new PooledClient(admin.connection().trust(), TIMEOUT);
                ZipOutputStream zip = new ZipOutputStream(bytes)) {
            for (String name : List.of("readyz", "metrics")) {
                try {
                    HttpRequest request =
                            HttpRequest.newBuilder(server.resolve('/' + name)).build();
                    byte[] answer = http.send(request, HttpResponse.BodyHandlers.ofByteArray(), TIMEOUT)
                            .body();
                    zip.putNextEntry(new ZipEntry(name + ".txt"));
                    zip.write(answer);
                } catch (IOException e) {
                    readme.append("- ").append(name).append(".txt: ").append(e).append('\n');
                }
            }
            zip.putNextEntry(new ZipEntry(README));
            zip.write(readme.toString().getBytes(StandardCharsets.UTF_8));
        }
        return bytes.toByteArray();
    }

    private void print(File file) throws IOException {
        List<String> missing;
        try (ZipFile zip = new ZipFile(file)) {
            missing = new String(zip.getInputStream(zip.getEntry(README)).readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("- "))
                    .map(line -> line.substring(2))
                    .toList();
        }
        if (admin.printsJson()) {
            admin.print(JsonMapper.shared()
                    .valueToTree(Map.of("file", file.getPath(), "bytes", file.length(), "missing", missing))
                    .toString());
        } else {
            admin.print("Saved " + file);
            missing.forEach(line -> admin.print("Missing: " + line));
        }
    }
}
