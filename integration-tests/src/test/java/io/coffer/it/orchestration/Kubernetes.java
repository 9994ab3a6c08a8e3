package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.abort;

import io.coffer.it.CofferCommand;
import io.coffer.it.HostNetwork;
import io.coffer.it.identity.KubernetesApi;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import javax.net.ssl.SSLContext;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A namespace with the "restricted" pod rules on a real API server, and the real Helm. The test plays the controller of the StatefulSet, unless it starts the real one. */
final class Kubernetes implements AutoCloseable {
    static final String CHART =
            CofferCommand.program().resolveSibling("deploy/helm/coffer").toString();
    static final String PRODUCTION = "--values=" + CHART + "/values-production.yaml";
    static final Duration PATIENCE = Duration.ofMinutes(10);

    static final String CORE = "/api/v1/namespaces/store/";
    static final String ZONE = "topology.kubernetes.io/zone";
    static final String STATEFUL_SET = "/apis/apps/v1/namespaces/store/statefulsets/coffer";

    /** The commit of release 0.3.0. */
    private static final String FORMER_RELEASE = "334e1ea969071c3ea3eca656e294419af0d36872";

    private static final int ADDRESSES = 12;
    private static final int OWN_HOST = 254;

    private final Path directory;
    private final HostNetwork network;
    private final KubernetesApi api;
    private final Path kubeconfig;
    private final HttpClient http;
    private final Map<Integer, Pod> pods = new ConcurrentSkipListMap<>();
    private final List<Pod> all = new ArrayList<>();
    private final List<Process> controllers = new ArrayList<>();

    Kubernetes(Path directory) throws Exception {
        KubernetesApi.assumeInstalled("helm", "openssl");
        HostNetwork.assumePossible();
        this.directory = directory;
        this.network = HostNetwork.make(ADDRESSES);
        try {
            this.api = new KubernetesApi(directory, network.address(OWN_HOST));
        } catch (Exception e) {
            network.close();
            throw e;
        }
        this.http = HttpClient.newBuilder()
                .sslContext(makeCertificate())
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(5))
                .build();
        this.kubeconfig = api.kubeconfig();
        Files.createFile(directory.resolve("hosts"));
        api.create("/api/v1/namespaces", """
                {"metadata": {"name": "store", "labels": {
                 "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}""");
    }

    /** The certificate names none of the pods' addresses, which a kubelet does not check either. */
    private SSLContext makeCertificate() throws Exception {
        Helm.run(
                directory,
                Map.of(),
                List.of(
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "rsa:2048",
                        "-nodes",
                        "-subj",
                        "/CN=s3.example.org",
                        "-addext",
                        "subjectAltName=DNS:s3.example.org",
                        "-keyout",
                        "tls.key",
                        "-out",
                        "tls.crt"));
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, InsecureTrustManagerFactory.INSTANCE.getTrustManagers(), null);
        return context;
    }

    void createTlsSecret(String name) throws IOException {
        createSecret(JsonMapper.shared()
                .writeValueAsString(Map.of(
                        "metadata", Map.of("name", name),
                        "type", "kubernetes.io/tls",
                        "stringData",
                                Map.of(
                                        "tls.crt", Files.readString(directory.resolve("tls.crt")),
                                        "tls.key", Files.readString(directory.resolve("tls.key"))))));
    }

    KubernetesApi api() {
        return api;
    }

    /** The chart of release 0.3.0. Skips the test in a clone without it. */
    String formerChart() throws InterruptedException, IOException {
        Path tar = directory.resolve("former.tar");
        try {
            Helm.run(Path.of(CHART), Map.of(), List.of("git", "archive", "--output=" + tar, FORMER_RELEASE));
        } catch (IOException e) {
            abort("the clone lacks the commit " + FORMER_RELEASE + ": " + e.getMessage());
        }
        Path chart = Files.createDirectory(directory.resolve("former"));
        Helm.run(chart, Map.of(), List.of("tar", "-xf", tar.toString()));
        return chart.toString();
    }

    /**
     * Defines the kinds of the Prometheus Operator, the Gateway API and Traefik. The property {@code coffer.crds} names a directory with their real
     * definitions. Without it, the server accepts any content.
     */
    void defineKinds() throws Exception {
        Path chart = Files.createDirectories(directory.resolve("kinds/templates"));
        Files.writeString(chart.resolveSibling("Chart.yaml"), "{apiVersion: v2, name: kinds, version: 1.0.0}");
        Path definitions = chart.resolveSibling("crds");
        String real = System.getProperty("coffer.crds", "");
        if (real.isEmpty()) {
            Files.createDirectory(definitions);
            define(definitions, "monitoring.coreos.com", "ServiceMonitor", "servicemonitors");
            define(definitions, "monitoring.coreos.com", "PrometheusRule", "prometheusrules");
            define(definitions, "gateway.networking.k8s.io", "HTTPRoute", "httproutes");
            define(definitions, "gateway.networking.k8s.io", "BackendTLSPolicy", "backendtlspolicies");
            define(definitions, "gateway.networking.k8s.io", "GatewayClass", "gatewayclasses");
            for (String kind : List.of("Gateway", "GRPCRoute", "TLSRoute", "ReferenceGrant")) {
                define(definitions, "gateway.networking.k8s.io", kind, kind.toLowerCase(Locale.ROOT) + "s");
            }
            for (String kind : List.of(
                    "IngressRoute",
                    "IngressRouteTCP",
                    "IngressRouteUDP",
                    "Middleware",
                    "MiddlewareTCP",
                    "ServersTransport",
                    "ServersTransportTCP",
                    "TLSOption",
                    "TLSStore",
                    "TraefikService")) {
                define(definitions, "traefik.io", kind, kind.toLowerCase(Locale.ROOT) + "s");
            }
        } else {
            Files.createSymbolicLink(definitions, Path.of(real).toAbsolutePath());
        }
        helm("install", "kinds", chart.getParent().toString());
    }

    private static void define(Path directory, String group, String kind, String plural) throws IOException {
        Files.writeString(directory.resolve(plural + ".yaml"), """
                apiVersion: apiextensions.k8s.io/v1
                kind: CustomResourceDefinition
                metadata: {name: %3$s.%1$s, annotations: {api-approved.kubernetes.io: unapproved}}
                spec:
                  group: %1$s
                  scope: %4$s
                  names: {kind: %2$s, plural: %3$s}
                  versions:
                    - {name: %5$s, served: true, storage: true, subresources: {status: {}}, schema: &any {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}
                    - {name: v1beta1, served: true, storage: false, schema: *any}
                """.formatted(
                        group,
                        kind,
                        plural,
                        kind.equals("GatewayClass") ? "Cluster" : "Namespaced",
                        group.equals("traefik.io") ? "v1alpha1" : "v1"));
    }

    /** Registers a node without a kubelet, and removes the taint that would wait for one. */
    void addNode(String name, Map<String, String> labels) throws IOException, InterruptedException {
        JsonNode node = api.create(
                "/api/v1/nodes", """
                {"metadata": {"name": "%s", "labels": %s}, "status": {"allocatable": {"cpu": "16", "memory": "64Gi", "pods": "10"}}}""".formatted(name, JsonMapper.shared().writeValueAsString(labels)));
        node.withObject("/metadata/labels").put("kubernetes.io/hostname", name);
        node.withObject("/spec").remove("taints");
        api.send("PUT", "/api/v1/nodes/" + name, node.toString());
    }

    /** Starts the real scheduler, and the controllers of StatefulSets and volumes. Nothing runs their pods. */
    void startControllers() throws IOException {
        for (List<String> command : List.of(
                List.of("kube-scheduler"),
                List.of("kube-controller-manager", "--controllers=statefulset,persistentvolume-binder"))) {
            ProcessBuilder builder = new ProcessBuilder(new ArrayList<>(command))
                    .redirectErrorStream(true)
                    .redirectOutput(
                            directory.resolve(command.getFirst() + ".log").toFile());
            builder.command().addAll(List.of("--kubeconfig=" + kubeconfig, "--leader-elect=false", "--secure-port=0"));
            controllers.add(builder.start());
        }
    }

    /** @throws IOException with its output if Helm fails */
    String helm(String... arguments) throws IOException, InterruptedException {
        return Helm.helm(directory, kubeconfig, arguments);
    }

    void createSecret(String json) {
        api.create(CORE + "secrets", json);
    }

    JsonNode secret(String name) throws IOException, InterruptedException {
        return api.get(CORE + "secrets/" + name).path("data");
    }

    JsonNode statefulSet() throws IOException, InterruptedException {
        return api.get(STATEFUL_SET).path("spec");
    }

    Path claim(int ordinal) {
        return directory.resolve("data-coffer-" + ordinal);
    }

    /** Starts a pod from the current template, at an address that no pod had before. */
    Pod start(int ordinal) throws Exception {
        return start(ordinal, "node-" + ordinal);
    }

    Pod start(int ordinal, String node) throws Exception {
        JsonNode set = statefulSet();
        ObjectNode pod = (ObjectNode) set.path("template");
        pod.withObjectProperty("metadata").put("name", "coffer-" + ordinal);
        pod.withObjectProperty("spec").put("nodeName", node);
        for (JsonNode claim : set.path("volumeClaimTemplates")) {
            String name = claim.at("/metadata/name").asString();
            pod.withArray("/spec/volumes")
                    .addObject()
                    .put("name", name)
                    .putObject("persistentVolumeClaim")
                    .put("claimName", name + "-coffer-" + ordinal);
        }
        JsonNode admitted = api.send("POST", CORE + "pods?dryRun=All", pod.toString());
        int host = all.size() + 1;
        publish(ordinal, network.address(host), set.path("serviceName").asString());
        Pod.Place place = new Pod.Place(
                network.address(host),
                network.on(host),
                directory.resolve("hosts"),
                directory,
                Files.createDirectory(directory.resolve("pod-" + host)));
        Pod started = new Pod(api, admitted, place, http);
        all.add(started);
        pods.put(ordinal, started);
        return started;
    }

    /** Each name has a line of fixed length, because the pods read the file while it is changed. */
    private void publish(int ordinal, String address, String service) throws IOException, InterruptedException {
        assertThat(api.get(CORE + "services/" + service)
                        .at("/spec/publishNotReadyAddresses")
                        .asBoolean(false))
                .isTrue();
        Path hosts = directory.resolve("hosts");
        List<String> lines = new ArrayList<>(Files.readAllLines(hosts));
        while (lines.size() <= ordinal) {
            lines.add("");
        }
        lines.set(ordinal, "%-16s coffer-%d.%s.store.svc.cluster.local".formatted(address, ordinal, service));
        Files.write(hosts, lines, StandardOpenOption.WRITE);
    }

    List<Pod> pods() {
        return List.copyOf(pods.values());
    }

    static void awaitReady(Pod pod) {
        await().atMost(PATIENCE)
                .pollInterval(Duration.ofSeconds(1))
                .failFast("the pod has ended", pod::hasEnded)
                .until(() -> pod.passes("readinessProbe"));
    }

    static void awaitLog(Pod pod, String text) {
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(1)).until(pod::log, log -> log.contains(text));
    }

    @Override
    public void close() throws IOException, InterruptedException {
        try (network;
                api) {
            http.shutdownNow();
            for (Process controller : controllers) {
                controller.destroyForcibly().waitFor();
            }
            for (Pod pod : all) {
                pod.close();
                System.out.println("The log of the pod at " + pod.address() + ":\n" + pod.log());
            }
        }
    }
}
