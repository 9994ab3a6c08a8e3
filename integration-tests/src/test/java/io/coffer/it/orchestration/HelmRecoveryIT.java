package io.coffer.it.orchestration;

import static io.coffer.it.orchestration.Kubernetes.CHART;
import static io.coffer.it.orchestration.Kubernetes.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import io.coffer.it.WriteOnceLoad;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The recovery of docs/deploy/kubernetes.md. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
final class HelmRecoveryIT {
    private static final int PODS = 3;
    private static final Pattern JOIN_LINE = Pattern.compile("coffer join (\\S+:9100 \\S+)");

    @TempDir
    private Path temp;

    @Test
    void theVolumesWithObjectsBringTheClusterBack() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.helm(
                    "install",
                    "coffer",
                    CHART,
                    "--set=replicas=3,config.founding.bucket-groups=1,persistence.disks[0].name=hdd,persistence.disks[0].size=1Ti");
            startAll(kubernetes).forEach(Kubernetes::awaitReady);
            Pod first = kubernetes.pods().getFirst();
            String key = admin(first, "recovery-key", "create").path("key").asString();
            JsonNode secret = kubernetes.secret("coffer");
            try (WriteOnceLoad load = new WriteOnceLoad(
                    URI.create("http://coffer:9000"),
                    "load",
                    new Random(1),
                    _ -> new InetAddress[] {
                        InetAddress.ofLiteral(kubernetes.pods().getLast().address())
                    },
                    AwsBasicCredentials.create(
                            Pod.decode(secret.path("access-key")), Pod.decode(secret.path("secret-key"))))) {
                eventually(() -> assertThat(load.acknowledged()).isGreaterThan(20));
                load.stop();
                Instant stopped = Instant.now();
                admin(first, "user", "create", "last");
                eventually(() -> assertThat(admin(first, "health")
                                .at("/diskBackup/completeUntil")
                                .asString())
                        .isNotEmpty()
                        .satisfies(time -> assertThat(Instant.parse(time)).isAfter(stopped)));
                for (int ordinal = 0; ordinal < PODS; ordinal++) {
                    kubernetes.pods().get(ordinal).close();
                    Files.move(kubernetes.claim(ordinal), temp.resolve("lost-" + ordinal));
                }

                recover(kubernetes, key);

                load.readBack();
                assertThat(load.failures()).isEmpty();
            }
        }
    }

    private static void recover(Kubernetes kubernetes, String key) throws Exception {
        JsonNode template = kubernetes.statefulSet().path("template");
        kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values", "--set=recovery=true");
        List<Pod> pods = startAll(kubernetes);
        pods.forEach(pod -> Kubernetes.awaitLog(pod, "waits for"));
        Pod first = pods.getFirst();
        first.exec("sh", "-c", "echo " + key + " > /tmp/recovery.key; touch /tmp/log");
        try (ExecutorService terminal = Executors.newVirtualThreadPerTaskExecutor()) {
            Future<String> recovery = terminal.submit(() ->
                    first.exec("sh", "-c", "sh /config/pod.sh recover --yes --key-file /tmp/recovery.key > /tmp/log"));
            eventually(() -> assertThat(recovery.isDone()
                            || JOIN_LINE.matcher(first.exec("cat", "/tmp/log")).find())
                    .isTrue());
            for (MatchResult line :
                    JOIN_LINE.matcher(first.exec("cat", "/tmp/log")).results().toList()) {
                for (Pod other : pods.subList(1, PODS)) {
                    other.exec("sh", "-c", "sh /config/pod.sh join --yes " + line.group(1));
                }
            }
            recovery.get();
        }
        pods.forEach(Kubernetes::awaitReady);
        assertThat(first.exec("ls", "/tmp")).doesNotContain("recovery.key");
        kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values", "--set=recovery=false");
        assertThat(kubernetes.statefulSet().path("template")).isEqualTo(template);

        first.stop();
        Pod again = kubernetes.start(0);
        Kubernetes.awaitReady(again);
        eventually(() -> {
            assertThat(admin(again, "node", "list")).hasSize(3 * PODS);
            assertThat(admin(again, "status").path("redundancy").asString()).isEqualTo("WHOLE");
            assertThat(admin(again, "metaserver", "list"))
                    .allSatisfy(group -> assertThat(group.path("members")).hasSize(PODS));
        });
    }

    private static List<Pod> startAll(Kubernetes kubernetes) throws Exception {
        for (int ordinal = 0; ordinal < PODS; ordinal++) {
            kubernetes.start(ordinal);
        }
        return kubernetes.pods();
    }

    private static JsonNode admin(Pod pod, String... words) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(pod.exec(
                        "sh", "-c", "coffer admin --json " + String.join(" ", words) + " 2> /dev/null || true"));
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofSeconds(5))
                .untilAsserted(assertion);
    }
}
