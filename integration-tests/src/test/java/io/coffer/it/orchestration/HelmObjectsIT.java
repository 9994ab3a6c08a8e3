package io.coffer.it.orchestration;

import static io.coffer.it.orchestration.Kubernetes.CHART;
import static io.coffer.it.orchestration.Kubernetes.CORE;
import static io.coffer.it.orchestration.Kubernetes.PATIENCE;
import static io.coffer.it.orchestration.Kubernetes.PRODUCTION;
import static io.coffer.it.orchestration.Kubernetes.ZONE;
import static io.coffer.it.orchestration.Kubernetes.awaitLog;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import io.coffer.it.identity.KubernetesApi;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The objects of the Helm chart in a real API server, with no cluster of Coffer.
 *
 * <p>The real scheduler and StatefulSet controller run too.
 */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
final class HelmObjectsIT {
    @TempDir
    private Path temp;

    @Test
    void theFormerValuesGiveTheFormerClaimsAndTheFormerPodOfASingleNode() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            String former = kubernetes.formerChart();
            for (String replicas : List.of("replicas=1", "replicas=3,spread=required")) {
                String values = "--set=image.tag=fixed,persistence.storageClass=local,config.sftp.address=0.0.0.0:22,"
                        + replicas;
                kubernetes.helm("install", "coffer", former, values);
                // The pods of a cluster now take their location from their nodes.
                String same = replicas.equals("replicas=1") ? "" : "/volumeClaimTemplates";
                JsonNode before = kubernetes.statefulSet().at(same);

                kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values");
                assertThat(kubernetes.statefulSet().at(same)).isEqualTo(before);
                kubernetes.helm("upgrade", "coffer", CHART, values);
                assertThat(kubernetes.statefulSet().at(same)).isEqualTo(before);
                kubernetes.helm("rollback", "coffer", "1");
                kubernetes.helm("uninstall", "coffer");
            }
        }
    }

    @Test
    void onlyANewInstallationGetsTheDefaultVolumesAndNoneIsDroppedWhileItHasAClaim() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.helm("install", "coffer", CHART);
            kubernetes.helm("upgrade", "coffer", CHART);
            assertThat(volumes(kubernetes)).containsExactly("data", "objects-0", "state");
            kubernetes.helm("uninstall", "coffer");

            addClaim(kubernetes, "data");
            kubernetes.helm("install", "coffer", CHART);
            assertThat(volumes(kubernetes)).containsExactly("data");
            kubernetes.helm("uninstall", "coffer");

            addClaim(kubernetes, "objects-0");
            String others = "--set=replicas=3,persistence.disks[0].name=hdd,persistence.disks[0].size=1Ti";
            assertThatThrownBy(() -> kubernetes.helm("install", "coffer", CHART, others))
                    .hasMessageContaining("without their volumes objects-0");
            kubernetes.helm("install", "coffer", CHART, "--set=replicas=3");
            assertThat(volumes(kubernetes)).containsExactly("data", "objects-0");
        }
    }

    private static List<String> volumes(Kubernetes kubernetes) throws Exception {
        return kubernetes.statefulSet().path("volumeClaimTemplates").findValuesAsString("name");
    }

    private static void addClaim(Kubernetes kubernetes, String volume) throws Exception {
        kubernetes.api().create(CORE + "persistentvolumeclaims", """
                {"metadata": {"name": "%s-coffer-0"}, "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}""".formatted(volume));
    }

    @Test
    void theRealSchedulerSpreadsTheExampleForProductionOverZonesWithLocalVolumes() throws Exception {
        KubernetesApi.assumeInstalled("kube-scheduler", "kube-controller-manager");
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            KubernetesApi api = kubernetes.api();
            kubernetes.defineKinds();
            for (String storage : List.of("local-ssd", "node-ssd", "node-hdd")) {
                api.create("/apis/storage.k8s.io/v1/storageclasses", """
                        {"metadata": {"name": "%s"}, "provisioner": "kubernetes.io/no-provisioner", "volumeBindingMode": "WaitForFirstConsumer"}""".formatted(storage));
            }
            for (String node : List.of("a1", "a2", "a3", "a4", "a5", "a6", "b1", "b2", "c1", "c2")) {
                kubernetes.addNode(node, Map.of(ZONE, node.substring(0, 1)));
                addVolume(api, node, "data", "local-ssd");
                addVolume(api, node, "flash-0", "node-ssd");
                addVolume(api, node, "hdd-0", "node-hdd");
                addVolume(api, node, "hdd-1", "node-hdd");
            }
            kubernetes.helm("install", "coffer", CHART, PRODUCTION);
            kubernetes.startControllers();

            List<String> nodes = await().atMost(PATIENCE)
                    .pollInterval(Duration.ofSeconds(1))
                    .until(() -> api.get(CORE + "pods").findValuesAsString("nodeName"), found -> found.size() == 6);
            assertThat(nodes).doesNotHaveDuplicates();
            assertThat(nodes.stream().collect(Collectors.groupingBy(node -> node.charAt(0), Collectors.counting())))
                    .isEqualTo(Map.of('a', 2L, 'b', 2L, 'c', 2L));
            assertThat(api.get(CORE + "persistentvolumeclaims").findValuesAsString("phase"))
                    .hasSize(24)
                    .containsOnly("Bound");
        }
    }

    /** Creates the volume of docs/deploy/kubernetes.md under other names. */
    private static void addVolume(KubernetesApi api, String node, String name, String storage)
            throws IOException, InterruptedException {
        String yaml = Files.readString(Checkout.directory().resolve("docs/deploy/kubernetes.md"))
                .replaceFirst("(?s).*\n(    apiVersion: v1\n    kind: PersistentVolume\n.*?\n)\n.*", "$1")
                .replace("node-hdd", storage)
                .replace("hdd-0", name)
                .replace("node-1", node);
        Object volume = new Load(LoadSettings.builder().build()).loadFromString(yaml);
        api.send("POST", "/api/v1/persistentvolumes", JsonMapper.shared().writeValueAsString(volume));
    }

    @Test
    void allOtherValuesReachTheirObjects() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            KubernetesApi api = kubernetes.api();
            kubernetes.defineKinds();
            Path values = Files.writeString(temp.resolve("values.yaml"), """
                    sftp: {enabled: true}
                    swift: {enabled: true, port: 8443}
                    hosts: {swift: [swift.example.org], console: [console.example.org]}
                    tlsRoute: {enabled: false}
                    httpRoute: {enabled: true, parentRefs: [{name: public}], backendValidation: {hostname: s3.example.org, wellKnownCACertificates: System}}
                    ingress: {enabled: true, className: public, tlsSecret: coffer-tls, annotations: {team: storage}}
                    monitoring: {serviceMonitor: {interval: 15s, labels: {release: prometheus}}}
                    networkPolicy: {admins: [{ipBlock: {cidr: 192.0.2.0/24}}]}
                    commonLabels: {team: storage}
                    podLabels: {tier: cold}
                    priorityClassName: high
                    affinity:
                      podAntiAffinity:
                        requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: rack, labelSelector: {matchLabels: {app: database}}}]
                    extraObjects:
                      - {apiVersion: v1, kind: ConfigMap, metadata: {name: plain}, data: {text: "{{ kept }}"}}
                      - "{apiVersion: v1, kind: ConfigMap, metadata: {name: of-{{ .Release.Name }} }}"
                    """);
            kubernetes.helm("install", "coffer", CHART, PRODUCTION, "--values=" + values);

            JsonNode pod = kubernetes.statefulSet().path("template");
            assertThat(pod.at("/metadata/labels").propertyNames()).contains("team", "tier");
            assertThat(pod.at("/spec/priorityClassName").asString()).isEqualTo("high");
            assertThat(pod.at("/spec/affinity").findValuesAsString("topologyKey"))
                    .containsExactly("kubernetes.io/hostname", "rack");
            assertThat(api.get(CORE + "configmaps/plain").at("/data/text").asString())
                    .isEqualTo("{{ kept }}");
            api.get(CORE + "configmaps/of-coffer");
            assertThat(api.get(CORE + "configmaps/coffer-dashboard")
                            .at("/data/coffer.json")
                            .asString())
                    .isEqualTo(
                            Files.readString(Path.of(CHART, "../../processes/src/main/resources/grafana/coffer.json")));

            assertThat(spec(api, "gateway.networking.k8s.io", "httproutes/coffer-swift")
                            .findValuesAsString("port"))
                    .containsOnly("8443");
            assertThat(spec(api, "gateway.networking.k8s.io", "backendtlspolicies/coffer-console")
                            .at("/targetRefs/0/name")
                            .asString())
                    .isEqualTo("coffer-admin");
            assertThat(spec(api, "networking.k8s.io", "ingresses/coffer").findValues("service").stream()
                            .map(service -> service.path("name").asString() + ":"
                                    + service.at("/port/name").asString()))
                    .containsExactly("coffer-admin:admin", "coffer:s3", "coffer:s3", "coffer:swift");
            assertThat(spec(api, "networking.k8s.io", "networkpolicies/coffer")
                            .path("ingress")
                            .valueStream()
                            .map(rule -> rule.findValuesAsString("port") + " "
                                    + rule.at("/from/0").propertyNames()))
                    .containsExactly(
                            "[] [podSelector]",
                            "[9000, 8022, 8443] []",
                            "[9001] [ipBlock]",
                            "[9001, 9202, 9102] [namespaceSelector]");

            JsonNode monitor = spec(api, "monitoring.coreos.com", "servicemonitors/coffer");
            assertThat(monitor.findValuesAsString("regex")).containsExactly("endpoint", "endpoint", "endpoint");
            String selector = monitor.at("/selector/matchLabels")
                    .propertyStream()
                    .map(label -> label.getKey() + "=" + label.getValue().asString())
                    .collect(Collectors.joining(","));
            assertThat(api.get(CORE + "services?labelSelector=" + selector).findValuesAsString("targetPort"))
                    .hasSize(3)
                    .isEqualTo(monitor.findValuesAsString("port"));
        }
    }

    private static JsonNode spec(KubernetesApi api, String group, String object)
            throws IOException, InterruptedException {
        return api.get("/apis/" + group + "/v1/namespaces/store/" + object).path("spec");
    }

    @Test
    void anAdministratorOfOneNamespaceGetsHostsAndIsToldWhatZonesNeed() throws Exception {
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            kubernetes.addNode("node-0", Map.of());
            kubernetes.api().create("/apis/rbac.authorization.k8s.io/v1/namespaces/store/rolebindings", """
                    {"metadata": {"name": "owner"}, "subjects": [{"kind": "User", "name": "owner"}],
                     "roleRef": {"kind": "ClusterRole", "name": "cluster-admin"}}""");
            String owner = "--kube-as-user=owner";
            String zones = "--set=location.siteLabel=" + ZONE;
            await().atMost(PATIENCE).ignoreExceptions().until(() -> kubernetes.helm("list", owner) != null);
            kubernetes.helm("install", "coffer", CHART, owner, "--set=replicas=3");
            try (Pod pod = kubernetes.start(0)) {
                awaitLog(pod, "founds the cluster");
            }

            assertThatThrownBy(() -> kubernetes.helm("upgrade", "coffer", CHART, owner, "--reuse-values", zones))
                    .hasMessageContainingAll("clusterroles", "forbidden");
            kubernetes.helm(
                    "upgrade",
                    "coffer",
                    CHART,
                    owner,
                    "--reuse-values",
                    zones,
                    "--set=location.createClusterRole=false");
            awaitLog(kubernetes.start(0), "Allow its service account to get nodes");

            kubernetes.helm("upgrade", "coffer", CHART, "--reuse-values", "--set=location.createClusterRole=true");
            awaitLog(kubernetes.start(0), "the node node-0 has no label " + ZONE);
        }
    }
}
