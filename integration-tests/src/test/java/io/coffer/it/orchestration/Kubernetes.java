package io.coffer.it.orchestration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.CofferCommand;
import io.coffer.it.HostNetwork;
import io.coffer.it.identity.KubernetesApi;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** A namespace with the "restricted" pod rules on a real API server, and the real Helm. The test plays the controller of the StatefulSet. */
final class Kubernetes implements AutoCloseable {
    static final String CHART =
            CofferCommand.program().resolveSibling("deploy/helm/coffer").toString();
    static final Duration PATIENCE = Duration.ofMinutes(10);

    private static final String CORE = "/api/v1/namespaces/store/";
    private static final int ADDRESSES = 9;
    private static final int OWN_HOST = 254;

    private final Path directory;
    private final HostNetwork network;
    private final KubernetesApi api;
    private final HttpClient http;
    private final Map<Integer, Pod> pods = new ConcurrentSkipListMap<>();
    private final List<Pod> all = new ArrayList<>();

    Kubernetes(Path directory) throws Exception {
        KubernetesApi.assumeInstalled("helm");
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
                .version(HttpClient.Version.HTTP_1_1)
                .connectTimeout(Duration.ofSeconds(5))
                .build();
        Files.createFile(directory.resolve("hosts"));
        api.create("/api/v1/namespaces", """
                {"metadata": {"name": "store", "labels": {
                 "pod-security.kubernetes.io/enforce": "restricted", "pod-security.kubernetes.io/warn": "restricted"}}}""");
    }

    /** @throws IOException with its output if Helm fails */
    String helm(String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("helm", "--namespace=store").redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().put("HOME", directory.toString());
        builder.environment().put("KUBECONFIG", api.kubeconfig().toString());
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.waitFor() != 0) {
            throw new IOException(output);
        }
        assertThat(output).doesNotContain("would violate");
        return output;
    }

    void createSecret(String json) {
        api.create(CORE + "secrets", json);
    }

    JsonNode secret(String name) throws IOException, InterruptedException {
        return api.get(CORE + "secrets/" + name).path("data");
    }

    JsonNode statefulSet() throws IOException, InterruptedException {
        return api.get("/apis/apps/v1/namespaces/store/statefulsets/coffer").path("spec");
    }

    Path claim(int ordinal) {
        return directory.resolve("data-coffer-" + ordinal);
    }

    /** Starts a pod from the current template, at an address that no pod had before. */
    Pod start(int ordinal) throws Exception {
        JsonNode set = statefulSet();
        ObjectNode pod = (ObjectNode) set.path("template");
        pod.withObjectProperty("metadata").put("name", "coffer-" + ordinal);
        pod.withArray("/spec/volumes")
                .addObject()
                .put("name", set.at("/volumeClaimTemplates/0/metadata/name").asString())
                .putObject("persistentVolumeClaim")
                .put("claimName", "data-coffer-" + ordinal);
        JsonNode admitted = api.send("POST", CORE + "pods?dryRun=All", pod.toString());
        int host = all.size() + 1;
        publish(ordinal, network.address(host), set.path("serviceName").asString());
        Pod.Place place = new Pod.Place(
                network.address(host),
                network.on(host),
                directory.resolve("hosts"),
                claim(ordinal),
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
            for (Pod pod : all) {
                pod.close();
                System.out.println("The log of the pod at " + pod.address() + ":\n" + pod.log());
            }
        }
    }
}
