package io.coffer.it.orchestration;

import static io.coffer.it.LoopFileSystem.Kind.EXT4;
import static io.coffer.it.LoopFileSystem.Kind.XFS;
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
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.WriteOnceLoad;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The Helm chart, installed by Helm into a real API server, with its pods started as they are specified.
 *
 * <p>No kubelet or controller runs, so {@link Pod} starts the containers in namespaces, and the test replaces the pods.
 */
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
            kubernetes.createTlsSecret("tls");
            kubernetes.helm("install", "coffer", CHART, "--set=existingSecret=own,tlsSecret=tls");
            Pod again = kubernetes.start(0);
            awaitReady(again);
            assertThat(inPod(again, "status").path("clusterId").asString()).isEqualTo(store);

            // The steps of docs/deploy/kubernetes.md.
            again.stop();
            Files.move(kubernetes.claim(0), temp.resolve("lost"));
            try (Pod refused = kubernetes.start(0)) {
                awaitLog(refused, "--accept-older-metadata");
            }
            kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values", "--set=recovery=true");
            Pod recovered = kubernetes.start(0);
            awaitReady(recovered);
            inPod(recovered, "disk", "lost", "/data/store");
            eventually(() -> disks(recovered)
                    .equals(Map.of(
                            "/data/store/disk default HEALTHY",
                            1L,
                            "/disks/objects-0/store/disk default HEALTHY",
                            1L)));
            assertThat(inPod(recovered, "status").path("clusterId").asString()).isEqualTo(store);
        }
    }

    @Test
    void aClusterFormsItselfIsUpgradedUnderLoadAndSurvivesTheLossOfItsFirstVolume() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.helm("install", "coffer", CHART, "--set=replicas=3,config.founding.bucket-groups=1");
            assertThat(kubernetes.statefulSet().path("podManagementPolicy").asString())
                    .isEqualTo("Parallel");
            found(kubernetes);
            JsonNode secret = kubernetes.secret("coffer");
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
                removeFormerNodes(kubernetes.pods().getFirst(), "node-1");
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

    /** Only the charts differ: the image is this checkout throughout. */
    @Test
    void aClusterOfTheFormerChartIsUpgradedAndThenGetsItsRealHostsAndMoreVolumes() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.helm(
                    "install", "coffer", kubernetes.formerChart(), "--set=replicas=3,config.founding.bucket-groups=1");
            found(kubernetes);
            try (WriteOnceLoad load =
                    new WriteOnceLoad(URI.create("http://coffer:9000"), "load", new Random(1), this::resolve, key)) {
                kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values");
                replace(kubernetes, 2, "node-2");
                assertThat(locations(kubernetes))
                        .containsExactly("site/rack/coffer-0", "site/rack/coffer-1", "site/rack/node-2");

                // The steps of docs/deploy/kubernetes.md. No garbage collector runs here, so the pods are orphans
                // without that option.
                kubernetes.api().send("DELETE", Kubernetes.STATEFUL_SET, "");
                kubernetes.helm(
                        "upgrade",
                        "coffer",
                        CHART,
                        "--reuse-values",
                        "--set=persistence.disks[0].name=hdd,persistence.disks[0].size=1Ti");
                replace(kubernetes, 2, "shared");
                replace(kubernetes, 1, "shared");
                replace(kubernetes, 0, "node-0");
                load.stop();
                assertThat(load.acknowledged()).isPositive();
                assertThat(locations(kubernetes)).containsExactly("site/rack/node-0", "site/rack/shared");
                assertThat(disks(kubernetes.pods().getFirst()))
                        .isEqualTo(Map.of("/data/disk default HEALTHY", 3L, "/disks/hdd-0/disk default HEALTHY", 3L));

                movePodOffTheSharedNode(kubernetes);
                load.readBack();
                assertThat(load.failures()).isEmpty();
            }
        }
    }

    /** The cluster can never spare a node with two of its three pods, but each of them waits while the other is away. */
    private void movePodOffTheSharedNode(Kubernetes kubernetes) throws Exception {
        List<Pod> pods = kubernetes.pods();
        pods.get(2).close();
        eventually(() -> admin(pods.getFirst(), "status").path("nodesDown").asInt() == 3);
        Process hook = pods.get(1).preStop();
        eventually(() -> !hook.isAlive() || pods.get(1).log().contains("  WAIT  "));
        assertThat(hook.isAlive()).isTrue();

        serve(kubernetes.start(2, "node-2"));
        assertThat(hook.waitFor()).isZero();
        assertThat(pods.get(1).log()).contains(" NOW ");
        assertThat(locations(kubernetes)).containsExactly("site/rack/node-0", "site/rack/node-2", "site/rack/shared");
    }

    @Test
    void theExampleForProductionRunsInThreeZonesWithTlsAndSurvivesTheLossOfVolumes() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.defineKinds();
            kubernetes.createTlsSecret("coffer-tls");
            for (int ordinal = 0; ordinal < 3; ordinal++) {
                kubernetes.addNode("node-" + ordinal, Map.of(Kubernetes.ZONE, "zone-" + ordinal));
            }
            kubernetes.helm(
                    "install",
                    "coffer",
                    CHART,
                    Kubernetes.PRODUCTION,
                    "--set=replicas=3,resources.requests.memory=1Gi,resources.limits.memory=2Gi,config.founding.bucket-groups=1",
                    "--set=sftp.enabled=true,swift.enabled=true");
            found(kubernetes);
            Pod pod = kubernetes.pods().getFirst();
            Map<String, Long> disks = Map.of(
                    "/disks/hdd-0/disk default HEALTHY",
                    3L,
                    "/disks/hdd-1/disk default HEALTHY",
                    3L,
                    "/disks/flash-0/disk flash HEALTHY",
                    3L);

            assertThat(locations(kubernetes))
                    .containsExactly("zone-0/rack/node-0", "zone-1/rack/node-1", "zone-2/rack/node-2");
            eventually(() -> disks(pod).equals(disks));
            assertThat(pod.exec("coffer", "admin", "protection", "list")).contains("mixed", "flash");
            assertThat(pod.get("https", "admin", "/metrics").body()).contains("coffer_alarms");
            assertThat(pod.get("http", "metaserver", "/metrics").body()).contains("coffer_metadata_stopped");
            assertThat(pod.get("http", "dataserver", "/metrics").body()).contains("coffer_disk_");
            assertThat(pod.get("https", "swift", "/info").body()).contains("\"swift\"");
            try (Socket sftp = new Socket(pod.address(), pod.port("sftp"))) {
                assertThat(sftp.getInputStream().readNBytes(7)).asString().isEqualTo("SSH-2.0");
            }

            // The steps of docs/deploy/kubernetes.md.
            kubernetes.pods().get(2).close();
            Files.move(temp.resolve("flash-0-coffer-2"), temp.resolve("lost"));
            serve(kubernetes.start(2));
            eventually(() -> inPod(pod, "disk", "lost", "node-2:/disks/flash-0") != null);
            eventually(() -> disks(pod).equals(disks));
            eventually(() -> inPod(pod, "status").path("redundancy").asString().equals("WHOLE"));

            List<String> ids = inPod(pod, "disk", "list").findValuesAsString("diskId");
            kubernetes.pods().get(1).close();
            Files.move(kubernetes.claim(1), temp.resolve("lost-metadata"));
            serve(kubernetes.start(1));
            removeFormerNodes(pod, "node-2");
            assertThat(inPod(pod, "disk", "list").findValuesAsString("diskId"))
                    .hasSize(9)
                    .containsExactlyInAnyOrderElementsOf(ids);
            assertThat(disks(pod)).isEqualTo(disks);
        }
    }

    @Test
    void aPodStartsBesideDeadHangingAndMissingDrivesAndTakesThemBack() throws Exception {
        LoopFileSystem.assumePossible(XFS);
        LoopFileSystem.assumePossible(EXT4);
        try (NodeDrive dead = NodeDrive.make(XFS, temp.resolve("hdd-0-coffer-2"));
                NodeDrive hanging = NodeDrive.make(XFS, temp.resolve("hdd-1-coffer-2"));
                NodeDrive missing = NodeDrive.make(EXT4, temp.resolve("hdd-2-coffer-2"));
                NodeDrive late = NodeDrive.make(EXT4, temp.resolve("flash-0-coffer-2"));
                Kubernetes kubernetes = new Kubernetes(temp)) {
            Path values = Files.writeString(temp.resolve("values.yaml"), """
                    replicas: 3
                    config: {founding: {bucket-groups: 1}}
                    persistence:
                      disks:
                        - {name: hdd, count: 3, size: 4Gi, mountedByNode: true}
                        - {name: flash, size: 4Gi, class: flash, mountedByNode: true}
                    """);
            kubernetes.helm("install", "coffer", CHART, "--values=" + values);
            late.files().unmount();
            found(kubernetes);
            Pod first = kubernetes.pods().getFirst();
            awaitHealthyDisks(first, 11);
            assertThat(late.files().root()).isEmptyDirectory();
            late.files().mount();
            List<String> ids = awaitHealthyDisks(first, 12);
            assertThat(disks(first)).containsEntry("/disks/flash-0/disk flash HEALTHY", 3L);

            try (WriteOnceLoad load =
                    new WriteOnceLoad(URI.create("http://coffer:9000"), "load", new Random(1), this::resolve, key)) {
                eventually(() -> load.acknowledged() > 20);
                kubernetes.pods().get(2).stop();
                dead.files().cut();
                missing.files().unmount();
                Pod pod;
                try (var _ = hanging.files().freeze()) {
                    pod = kubernetes.start(2);
                    serve(pod);
                    awaitHealthyDisks(first, 9);
                    assertThat(admin(pod, "status").path("nodesDown").asInt()).isZero();
                }
                assertThat(missing.files().root()).isEmptyDirectory();
                dead.mountAgain();
                missing.files().mount();
                assertThat(awaitHealthyDisks(first, 12)).isEqualTo(ids);

                dead.files().cut();
                awaitHealthyDisks(first, 11);
                dead.mountAgain();
                assertThat(awaitHealthyDisks(first, 12)).isEqualTo(ids);
                load.stop();
                eventually(() ->
                        admin(first, "status").path("redundancy").asString().equals("WHOLE"));
                load.readBack();
                assertThat(load.failures()).isEmpty();
                assertThat(pod.serverStarts()).isOne();
            }
        }
    }

    /** Returns their ids. */
    private List<String> awaitHealthyDisks(Pod pod, int count) {
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(2))
                .until(
                        () -> admin(pod, "disk", "list")
                                .valueStream()
                                .filter(disk -> disk.path("state").asString().equals("HEALTHY"))
                                .map(disk -> disk.path("diskId").asString())
                                .sorted()
                                .toList(),
                        ids -> ids.size() == count);
    }

    private void found(Kubernetes kubernetes) throws Exception {
        for (int ordinal = 2; ordinal >= 0; ordinal--) {
            kubernetes.start(ordinal);
        }
        kubernetes.pods().forEach(this::serve);
        JsonNode secret = kubernetes.secret("coffer");
        key = AwsBasicCredentials.create(Pod.decode(secret.path("access-key")), Pod.decode(secret.path("secret-key")));
    }

    /** One step of a rolling update. */
    private void replace(Kubernetes kubernetes, int ordinal, String node) throws Exception {
        Pod old = kubernetes.pods().get(ordinal);
        old.refreshSecrets();
        assertThat(old.preStop().waitFor()).isZero();
        assertThat(old.log()).contains(" NOW ");
        old.stop();
        serve(kubernetes.start(ordinal, node));
    }

    private static List<String> locations(Kubernetes kubernetes) throws Exception {
        return inPod(kubernetes.pods().getFirst(), "node", "list")
                .valueStream()
                .map(node -> node.path("location").asString())
                .distinct()
                .sorted()
                .toList();
    }

    /** Counts the disks by their path, class and state. */
    private static Map<String, Long> disks(Pod pod) throws Exception {
        return inPod(pod, "disk", "list")
                .valueStream()
                .map(disk -> disk.path("path").asString() + " "
                        + disk.path("diskClass").asString() + " "
                        + disk.path("state").asString())
                .collect(Collectors.groupingBy(text -> text, Collectors.counting()));
    }

    /** Runs {@code coffer admin} in a pod, with nothing but the pod's own defaults. */
    private static JsonNode inPod(Pod pod, String... words) throws IOException, InterruptedException {
        return JsonMapper.shared()
                .readTree(pod.exec(Stream.concat(Stream.of("coffer", "admin", "--json"), Stream.of(words))
                        .toArray(String[]::new)));
    }

    private void upgrade(Kubernetes kubernetes) throws Exception {
        JsonNode before = kubernetes.statefulSet().path("template");
        kubernetes.helm("upgrade", "coffer", CHART, "--set=replicas=3,config.s3.max-requests=500");
        assertThat(kubernetes.statefulSet().path("template")).isNotEqualTo(before);
        for (int ordinal = 2; ordinal >= 0; ordinal--) {
            replace(kubernetes, ordinal, "node-" + ordinal);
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
    private void removeFormerNodes(Pod pod, String otherHost) throws Exception {
        eventually(() -> inPod(pod, "status").path("nodesDown").asInt() == 3);
        String former = inPod(pod, "node", "list")
                .valueStream()
                .filter(node -> !node.path("state").asString().equals("UP"))
                .map(node -> node.path("name").asString().replaceFirst("[a-z]+$", ""))
                .findFirst()
                .orElseThrow();
        inPod(pod, "node", "lost", former + "dataserver");
        inPod(pod, "metaserver", "remove", former + "metaserver");
        for (String role : List.of("gateway", "dataserver", "metaserver")) {
            eventually(() -> inPod(pod, "node", "remove", former + role) != null);
        }
        eventually(() -> inPod(pod, "status").path("redundancy").asString().equals("WHOLE"));
        assertThat(inPod(pod, "upgrade", "next", otherHost, "--wait=5min").toString())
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
