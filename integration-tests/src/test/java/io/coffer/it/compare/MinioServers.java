package io.coffer.it.compare;

import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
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

    private final byte[] masterKey = new byte[32];

    MinioServers() throws IOException {
        new SecureRandom().nextBytes(masterKey);
        Testbed.require("minio", "conda-forge's minio-server, or micromamba, with which this command installs it");
    }

    @Override
    public String describe(Testbed testbed, boolean tls) throws IOException, InterruptedException {
        return testbed.run(Map.of(), "minio --version").lines().findFirst().orElseThrow()
                + (testbed.hosts().size() == 1
                        ? ", with one directory"
                        : ", as four servers with EC:2 and " + (tls ? "" : "no ") + "TLS between them")
                + (tls ? ", and with automatic encryption at rest" : "");
    }

    @Override
    public void start(Turn turn) throws Exception {
        List<Integer> hosts = turn.testbed.hosts();
        String drive = turn.home() + "/data";
        for (int host : hosts) {
            List<String> command = command(turn, turn.directory(host), turn.home());
            if (host == 1 && turn.opensPorts) {
                command.addAll(List.of("--sftp=address=:" + SFTP_PORT, "--sftp=ssh-private-key=" + turn.testbed.key()));
            }
            hosts.forEach(other -> command.add(hosts.size() == 1 ? drive : turn.endpoint(other) + drive));
            turn.launch(variables(turn), command);
        }
        awaitHealth(turn, hosts);
    }

    @Override
    public void startRemote(Turn turn) throws IOException {
        Path directory = Files.createDirectories(turn.home().resolve("remote"));
        List<String> command = command(turn, directory, directory);
        command.add(directory + "/data");
        turn.launchBeside(variables(turn), command, directory.resolve("log"));
    }

    @Override
    public Operator operator(Turn turn) throws IOException, InterruptedException {
        return MinioOperator.connect(turn);
    }

    private Map<String, String> variables(Turn turn) {
        Map<String, String> variables = new HashMap<>(VARIABLES);
        if (turn.tls()) {
            variables.put(
                    "MINIO_KMS_SECRET_KEY", "compare:" + Base64.getEncoder().encodeToString(masterKey));
            variables.put("MINIO_KMS_AUTO_ENCRYPTION", "on");
        }
        return variables;
    }

    /**
     * Writes a server's certificates, and returns its command without the drives.
     *
     * @param seenAs the path under which the server sees its directory
     */
    private static List<String> command(Turn turn, Path directory, Path seenAs) throws IOException {
        if (turn.tls()) {
            Path authorities = Files.createDirectories(directory.resolve("certs/CAs"));
            Files.copy(turn.testbed.certificate(), authorities.resolve("hosts.crt"));
            Files.copy(turn.testbed.certificate(), authorities.resolveSibling("public.crt"));
            Files.copy(turn.testbed.key(), authorities.resolveSibling("private.key"));
        }
        return new ArrayList<>(
                List.of("minio", "server", "--quiet", "--address=:" + S3_PORT, "--certs-dir=" + seenAs + "/certs"));
    }

    static void awaitHealth(Turn turn, List<Integer> hosts) throws Exception {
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
