package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.release.ManualPage;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** A cluster of processes loses all its metaservers while clients write, and is restored by the commands of the manual. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ClusterRestoreIT {
    private static final String BUCKET = "kept";
    private static final int CLIENTS = 8;
    private static final int COPIES = 2;
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path temp;

    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();

    @Test
    void eachObjectOfTheBackupIsThereAndLaterOnesAreReported() throws Exception {
        String directory = temp.resolve("cluster").toString();
        Files.writeString(temp.resolve("passphrase"), "four words and more\n");
        try (ClusterProcesses cluster = ClusterProcesses.start(Path.of(directory), 3, COPIES, 1);
                S3Client s3 = client(cluster.gateways().getFirst())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            List<Thread> clients = IntStream.range(0, CLIENTS)
                    .mapToObj(i -> Thread.ofPlatform().daemon().start(() -> write(s3, "client-" + i + "/")))
                    .toList();
            awaitMore(100);
            Set<String> before = Set.copyOf(acknowledged);
            String id = cluster.adminStatus(0).path("clusterId").asString();
            run(cluster, "operate/backup.md", " create ");
            awaitMore(100);
            ListObjectsV2Response firstPage =
                    s3.listObjectsV2(request -> request.bucket(BUCKET).maxKeys(3));
            for (String metaserver : cluster.names("metaserver")) {
                cluster.kill(metaserver);
            }
            clients.forEach(Thread::interrupt);
            loseMetaservers(cluster);

            assertThat(CofferCommand.end(Map.of(), "cluster", "start", "--dir", directory)
                            .complaints())
                    .contains("cluster restore");
            String report = run(cluster, "reference/metadata-operations.md", " --config ");
            for (Thread client : clients) {
                client.join();
            }
            Awaitility.await("the gateway ends")
                    .atMost(PATIENCE)
                    .until(() -> cluster.status().getLast().pid() == 0);
            CofferCommand.run("cluster", "start", "--dir", directory);

            // The dataservers have run all the time.
            List<String> restored = readAll(s3);
            assertThat(restored).containsAll(before);
            assertThat(report).contains("Nothing of the backup is lost");
            Matcher later = Pattern.compile("(\\d+) chunks of .* are not in the backup, stored from")
                    .matcher(report);
            assertThat(later.find()).as(report).isTrue();
            long missing = acknowledged.stream()
                    .filter(key -> isLarge(key) && !restored.contains(key))
                    .count();
            assertThat(missing).isPositive();
            assertThat(Long.parseLong(later.group(1))).isGreaterThanOrEqualTo(COPIES * missing);
            assertThat(s3
                            .listObjectsV2Paginator(request ->
                                    request.bucket(BUCKET).continuationToken(firstPage.nextContinuationToken()))
                            .contents()
                            .stream()
                            .map(S3Object::key))
                    .containsExactlyElementsOf(restored.stream()
                            .filter(key ->
                                    key.compareTo(firstPage.contents().getLast().key()) > 0)
                            .toList());
            IntStream.range(0, CLIENTS).forEach(i -> put(s3, "after/" + i));
            cluster.names("metaserver").forEach(cluster::awaitMember);
            assertThat(cluster.adminStatus(0).path("clusterId").asString()).isEqualTo(id);
            assertThat(cluster.adminStatus(0).path("nodes").asInt()).isEqualTo(3 + COPIES + 1);

            // Once more, with everything stopped.
            run(cluster, "operate/recover-cluster.md", " backup create ");
            cluster.stop();
            loseMetaservers(cluster);
            assertThat(run(cluster, "reference/metadata-operations.md", " cluster restore "))
                    .contains("Nothing of the backup is lost");
            assertThat(readAll(s3)).containsAll(restored).contains("after/0");
        }
    }

    @Test
    void objectsThatWereConvertedAndPackedAfterTheBackupAreFound() throws Exception {
        Path directory = temp.resolve("cluster");
        Files.writeString(temp.resolve("passphrase"), "four words and more\n");
        try (ClusterProcesses cluster =
                        ClusterProcesses.start(directory, keepingNothing(Duration.ofMinutes(-14)), 1, 3, 1);
                S3Client s3 = client(cluster.gateways().getFirst())) {
            s3.createBucket(request -> request.bucket(BUCKET));
            IntStream.range(0, 60).forEach(i -> put(s3, "object-" + i));
            run(cluster, "operate/backup.md", " create ");
            cluster.admin(0, "protection", "convert", BUCKET, "ec-2+1");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> cluster.admin(0, "protection", "conversions")
                            .toString()
                            .contains("DONE"));
            cluster.stop();

            // The grace of the copies ends.
            CofferCommand.run(
                    keepingNothing(Duration.ofMinutes(12)), "cluster", "start", "--dir", directory.toString());
            double bytes =
                    acknowledged.stream().mapToInt(key -> content(key).length).sum();
            for (String dataserver : cluster.names("dataserver")) {
                Awaitility.await()
                        .atMost(PATIENCE)
                        .pollInterval(Duration.ofSeconds(1))
                        .until(() -> cluster.sum(dataserver, "coffer_disk_live_bytes") < 0.7 * bytes);
            }
            cluster.stop();
            loseMetaservers(cluster);

            assertThat(run(cluster, "reference/metadata-operations.md", " cluster restore "))
                    .contains("Nothing of the backup is lost");
            assertThat(readAll(s3)).containsExactlyInAnyOrderElementsOf(acknowledged);
        }
    }

    @Test
    void aHardenedClusterIsRestoredAtOnceAndStaysHardened() throws Exception {
        Files.writeString(temp.resolve("passphrase"), "four words and more\n");
        // Every process inherits a code that was meant for the command.
        try (ClusterProcesses cluster =
                ClusterProcesses.start(temp.resolve("cluster"), Map.of("COFFER_CODE", "123456"), 3, 1, 2)) {
            cluster.admin(0, "safeguards", "set", "--approvals=on", "--waiting-time=1s");
            assertThatThrownBy(() -> run(cluster, "operate/backup.md", " --every "))
                    .hasMessageContaining("Approval is needed");
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> cluster.admin(0, "approval", "list").toString().contains("APPROVED"));
            CofferCommand.run("cluster", "remove", "gateway-2", "--dir=" + temp.resolve("cluster"));
            run(cluster, "operate/backup.md", " --every ");
            cluster.stop();
            loseMetaservers(cluster);

            run(cluster, "reference/metadata-operations.md", " cluster restore ");
            cluster.names("metaserver").forEach(cluster::awaitMember);
            assertThat(CofferCommand.end(Map.of(), "cluster", "add", "gateway", "--dir=" + temp.resolve("cluster"))
                            .complaints())
                    .contains("Approval is needed");
        }
    }

    /** Sets the clocks of a cluster, within the tolerance of signatures, and has it keep no deleted data for its backups. */
    private static Map<String, String> keepingNothing(Duration ahead) {
        return Map.of(
                "JAVA_TOOL_OPTIONS",
                "-Dcoffer.clock-error-millis=" + ahead.toMillis(),
                "COFFER_BACKUP_KEEP_DELETED",
                "0s");
    }

    /** Runs the command of a page that has these words, with the paths of this test. */
    private String run(ClusterProcesses cluster, String page, String words) throws Exception {
        String line = new ManualPage("docs/" + page)
                .calls().stream()
                        .filter(text -> text.contains(words))
                        .findFirst()
                        .orElseThrow();
        Map<String, Path> paths = Map.of(
                "/backup/coffer", temp.resolve("backups"),
                "/etc/coffer/backup.key", temp.resolve("passphrase"),
                "/etc/coffer/metaserver.yaml", cluster.directory("metaserver-2").resolve("config.yaml"),
                "/tmp/cluster", temp.resolve("cluster"));
        return CofferCommand.run(
                Map.of("COFFER_ADMIN", cluster.admin(0).toString()),
                Stream.of(line.split(" "))
                        .skip(1)
                        .map(word -> Objects.toString(paths.get(word), word))
                        .toArray(String[]::new));
    }

    private static void loseMetaservers(ClusterProcesses cluster) throws IOException {
        for (String metaserver : cluster.names("metaserver")) {
            RealFileSystem.at(cluster.directory(metaserver)).deleteRecursively("data");
        }
    }

    private void write(S3Client s3, String prefix) {
        try {
            for (int i = 0; !Thread.currentThread().isInterrupted(); i++) {
                put(s3, prefix + i);
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        } catch (SdkException e) {
            // The metaservers are gone.
        }
    }

    private void put(S3Client s3, String key) {
        s3.putObject(request -> request.bucket(BUCKET).key(key), RequestBody.fromBytes(content(key)));
        acknowledged.add(key);
    }

    /** Compares every object that is listed, and returns their keys. */
    private static List<String> readAll(S3Client s3) {
        List<String> keys = s3.listObjectsV2Paginator(request -> request.bucket(BUCKET)).contents().stream()
                .map(S3Object::key)
                .toList();
        for (String key : keys) {
            assertThat(s3.getObjectAsBytes(request -> request.bucket(BUCKET).key(key))
                            .asByteArray())
                    .as(key)
                    .isEqualTo(content(key));
        }
        return keys;
    }

    /** Whether the object is on the dataservers, and not in the metadata. */
    private static boolean isLarge(String key) {
        return key.hashCode() % 2 == 0;
    }

    private static byte[] content(String key) {
        byte[] content = new byte[isLarge(key) ? 50_000 : 100];
        new Random(key.hashCode()).nextBytes(content);
        return content;
    }

    private void awaitMore(int objects) {
        int wanted = acknowledged.size() + objects;
        Awaitility.await().atMost(PATIENCE).until(() -> acknowledged.size() >= wanted);
    }

    private static S3Client client(URI endpoint) {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .build();
    }
}
