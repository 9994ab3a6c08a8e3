package io.coffer.it.compare;

import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;

/** The {@code minio} of the PATH, with one drive on each host. Four drives get EC:2 by default. */
final class MinioServers implements Product {
    /** Without {@code MINIO_CI_CD}, it refuses drives on the root file system. */
    private static final Map<String, String> VARIABLES = Map.of(
            "MINIO_ROOT_USER", StoreProcess.ACCESS_KEY,
            "MINIO_ROOT_PASSWORD", StoreProcess.SECRET_KEY,
            "MINIO_CI_CD", "1",
            "MINIO_UPDATE", "off",
            "MINIO_BROWSER", "off");

    MinioServers() throws IOException {
        Testbed.require("minio", "conda-forge's minio-server, or micromamba, with which this command installs it");
    }

    @Override
    public String describe(Testbed testbed, boolean tls) throws IOException, InterruptedException {
        return testbed.run(Map.of(), "minio --version").lines().findFirst().orElseThrow()
                + (testbed.hosts().size() == 1
                        ? ", with one directory"
                        : ", as four servers with EC:2 and " + (tls ? "" : "no ") + "TLS between them");
    }

    @Override
    public void start(Turn turn) throws Exception {
        List<Integer> hosts = turn.testbed.hosts();
        List<String> command = new ArrayList<>(List.of(
                "minio", "server", "--quiet", "--address=:" + S3_PORT, "--certs-dir=" + turn.home() + "/certs"));
        String drive = turn.home() + "/data";
        hosts.forEach(host -> command.add(hosts.size() == 1 ? drive : turn.endpoint(host) + drive));
        for (int host : hosts) {
            if (turn.tls()) {
                Path authorities = Files.createDirectories(turn.directory(host).resolve("certs/CAs"));
                Files.copy(turn.testbed.certificate(), authorities.resolve("hosts.crt"));
                Files.copy(turn.testbed.certificate(), authorities.resolveSibling("public.crt"));
                Files.copy(turn.testbed.key(), authorities.resolveSibling("private.key"));
            }
            turn.launch(VARIABLES, command);
        }
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(null, turn.trust(), null);
        try (HttpClient http = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .sslContext(tls)
                .build()) {
            for (int host : hosts) {
                HttpRequest health = HttpRequest.newBuilder(turn.endpoint(host).resolve("/minio/health/cluster"))
                        .build();
                turn.await(
                        "server " + host + " is healthy",
                        () -> http.send(health, HttpResponse.BodyHandlers.discarding())
                                        .statusCode()
                                == 200);
            }
        }
    }

    /** It reports health while a drive is still missing. */
    @Override
    public void awaitRedundancy(Turn turn) throws Exception {
        try (S3Client s3 = turn.client(1)) {
            turn.await("an object reaches all drives", () -> {
                String bucket = turn.freshBucket();
                s3.createBucket(create -> create.bucket(bucket));
                s3.putObject(put -> put.bucket(bucket).key("probe"), RequestBody.fromString("probe"));
                for (int host : turn.testbed.hosts()) {
                    if (!Files.exists(turn.directory(host).resolve("data/" + bucket + "/probe/xl.meta"))) {
                        return false;
                    }
                }
                return true;
            });
        }
    }

    @Override
    public boolean needsWarmUp() {
        return false;
    }
}
