package io.coffer.it.orchestration;

import static io.coffer.it.orchestration.Kubernetes.CHART;
import static io.coffer.it.orchestration.Kubernetes.PATIENCE;
import static io.coffer.it.orchestration.Kubernetes.awaitLog;
import static io.coffer.it.orchestration.Kubernetes.awaitReady;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.config.ProgramVersion;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.WriteOnceLoad;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import tools.jackson.databind.JsonNode;

/** The Helm chart, installed by Helm into a real API server, with its pods started as they are specified. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
final class HelmChartIT {
    @TempDir
    private Path temp;

    private final Set<Pod> endpoints = ConcurrentHashMap.newKeySet();
    private AwsBasicCredentials key = AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);

    @Test
    void aSingleNodeKeepsItsDataThroughAnUpgradeAndAReinstallation() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            for (String replicas : List.of("--set=replicas=1", "--set=replicas=3")) {
                assertThat(kubernetes.helm("template", "coffer", CHART, replicas))
                        .contains("image: \"coffer:" + ProgramVersion.text().split("[ -]", -1)[0])
                        .isEqualTo(kubernetes.helm("template", "coffer", CHART, replicas));
            }
            assertThatThrownBy(() -> kubernetes.helm("template", "coffer", CHART, "--set=replica=3"))
                    .hasMessageContaining("replica");

            kubernetes.createSecret("""
                    {"metadata": {"name": "own"}, "stringData": {"access-key": "%s", "secret-key": "%s"}}""".formatted(key.accessKeyId(), key.secretAccessKey()));
            Path values = Files.writeString(temp.resolve("values.yaml"), """
                    existingSecret: own
                    declaredState: {buckets: [{name: declared}]}
                    """);
            kubernetes.helm("install", "coffer", CHART, "--values=" + values);
            Pod pod = kubernetes.start(0);
            awaitReady(pod);
            eventually(() -> admin(pod, "bucket", "list").toString().contains("\"declared\""));
            String store = admin(pod, "status").path("clusterId").asString();
            assertThat(kubernetes.secret("coffer")).isEmpty();
            pod.stop();

            kubernetes.helm("package", CHART, "--version=99.0.0", "--app-version=99.0.0", "--destination=" + temp);
            String next = temp.resolve("coffer-99.0.0.tgz").toString();
            kubernetes.helm("upgrade", "coffer", next, "--values=" + values);
            assertThat(kubernetes.statefulSet().toString()).contains("coffer:99.0.0");
            assertThatThrownBy(() -> kubernetes.helm("upgrade", "coffer", next, "--set=replicas=3"))
                    .hasMessageContaining("Forbidden");

            kubernetes.helm("uninstall", "coffer");
            kubernetes.helm("install", "coffer", CHART, "--set=replicas=3");
            awaitLog(kubernetes.start(0), "the volume belongs to a single node");
            kubernetes.helm("uninstall", "coffer");
            kubernetes.helm("install", "coffer", CHART, "--set=existingSecret=own");
            Pod again = kubernetes.start(0);
            awaitReady(again);
            assertThat(admin(again, "status").path("clusterId").asString()).isEqualTo(store);
        }
    }

    @Test
    void aClusterFormsItselfIsUpgradedUnderLoadAndSurvivesTheLossOfItsFirstVolume() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.helm("install", "coffer", CHART, "--set=replicas=3,config.founding.bucket-groups=1");
            assertThat(kubernetes.statefulSet().path("podManagementPolicy").asString())
                    .isEqualTo("Parallel");
            for (int ordinal = 2; ordinal >= 0; ordinal--) {
                kubernetes.start(ordinal);
            }
            kubernetes.pods().forEach(this::serve);
            JsonNode secret = kubernetes.secret("coffer");
            key = AwsBasicCredentials.create(
                    Pod.decode(secret.path("access-key")), Pod.decode(secret.path("secret-key")));
            String cluster = clusterOf(kubernetes.pods().getFirst());

            try (WriteOnceLoad load =
                    new WriteOnceLoad(URI.create("http://coffer:9000"), "load", new Random(1), this::resolve, key)) {
                upgrade(kubernetes);
                load.stop();
                assertThat(load.failures()).isEmpty();
                assertThat(load.acknowledged()).isPositive();

                loseOnePod(kubernetes);
                loseFirstVolume(kubernetes);
                assertThat(clusterOf(kubernetes.pods().getFirst())).isEqualTo(cluster);
                removeFormerNodes(kubernetes.pods().getFirst());
                load.readBack();
                assertThat(load.failures()).isEmpty();
            }
            kubernetes.helm("uninstall", "coffer");
            assertThat(kubernetes.secret("coffer")).isEqualTo(secret);
            for (Pod pod : kubernetes.pods()) {
                assertThat(pod.log()).doesNotContain(key.secretAccessKey());
            }
        }
    }

    private void upgrade(Kubernetes kubernetes) throws Exception {
        JsonNode before = kubernetes.statefulSet().path("template");
        kubernetes.helm("upgrade", "coffer", CHART, "--set=replicas=3,config.s3.max-requests=500");
        assertThat(kubernetes.statefulSet().path("template")).isNotEqualTo(before);
        for (int ordinal = 2; ordinal >= 0; ordinal--) {
            Pod old = kubernetes.pods().get(ordinal);
            assertThat(old.preStop().waitFor()).isZero();
            assertThat(old.log()).contains(" NOW ");
            old.stop();
            Pod fresh = kubernetes.start(ordinal);
            serve(fresh);
        }
    }

    /** The others stay ready and alive, and neither may be stopped. */
    private void loseOnePod(Kubernetes kubernetes) throws Exception {
        List<Pod> pods = kubernetes.pods();
        pods.getFirst().close();
        eventually(() -> admin(pods.get(1), "status").path("nodesDown").asInt() == 3);
        for (Pod other : pods.subList(1, 3)) {
            assertThat(other.passes("readinessProbe") && other.passes("livenessProbe"))
                    .isTrue();
        }
        Process hook = pods.get(2).preStop();
        awaitLog(pods.get(2), "  WAIT  ");
        assertThat(hook.isAlive()).isTrue();
    }

    /** The first pod starts empty while no other pod runs, and then all have new addresses. */
    private void loseFirstVolume(Kubernetes kubernetes) throws Exception {
        for (Pod pod : kubernetes.pods()) {
            pod.close();
        }
        Files.move(kubernetes.claim(0), temp.resolve("lost"));
        Pod first = kubernetes.start(0);
        eventually(() -> first.log().contains("founds") || first.log().contains("Waiting for a join token"));
        assertThat(first.log()).contains("a cluster was founded before");
        kubernetes.start(1);
        kubernetes.start(2);
        kubernetes.pods().forEach(this::serve);
    }

    /** The steps of docs/deploy/kubernetes.md. */
    private void removeFormerNodes(Pod pod) throws Exception {
        eventually(() -> admin(pod, "status").path("nodesDown").asInt() == 3);
        String former = admin(pod, "node", "list")
                .valueStream()
                .filter(node -> !node.path("state").asString().equals("UP"))
                .map(node -> node.path("name").asString().replaceFirst("[a-z]+$", ""))
                .findFirst()
                .orElseThrow();
        admin(pod, "node", "lost", former + "dataserver");
        admin(pod, "metaserver", "remove", former + "metaserver");
        for (String role : List.of("gateway", "dataserver", "metaserver")) {
            eventually(() -> admin(pod, "node", "remove", former + role) != null);
        }
        eventually(() -> admin(pod, "status").path("redundancy").asString().equals("WHOLE"));
        assertThat(admin(pod, "upgrade", "next", "coffer-1", "--wait=5min").toString())
                .contains("NOW");
    }

    private void serve(Pod pod) {
        awaitReady(pod);
        endpoints.add(pod);
    }

    /** The service sends new connections to ready pods that are not terminating. */
    private InetAddress[] resolve(String name) {
        return endpoints.stream()
                .filter(pod -> !pod.isTerminating())
                .map(pod -> InetAddress.ofLiteral(pod.address()))
                .toArray(InetAddress[]::new);
    }

    private String clusterOf(Pod pod) throws Exception {
        return admin(pod, "status").path("clusterId").asString();
    }

    private JsonNode admin(Pod pod, String... words) throws IOException, InterruptedException {
        Stream<String> keys = Stream.of("--access-key", key.accessKeyId(), "--secret-key", key.secretAccessKey());
        return CofferCommand.admin(
                "http://" + pod.address() + ":9001",
                Stream.concat(keys, Stream.of(words)).toArray(String[]::new));
    }

    private static void eventually(Callable<Boolean> condition) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreExceptions()
                .until(condition);
    }
}
