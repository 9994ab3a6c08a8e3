package io.coffer.it.orchestration;

import static io.coffer.it.orchestration.Kubernetes.CHART;
import static io.coffer.it.orchestration.Kubernetes.PRODUCTION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Daemon;
import io.coffer.it.identity.KubernetesApi;
import io.coffer.it.proxy.ProxiedClient;
import io.coffer.rules.Checkout;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The real Traefik, with the manual's options, reads the routes of the example for production from a real API server. One store stands for the pods. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
final class HelmTraefikIT {
    private static final String GATEWAY_API = "/apis/gateway.networking.k8s.io/v1/";
    private static final int SLOW_BYTES_PER_SECOND = 128 << 10;

    /** By default, Traefik ends a request after a minute. */
    private static final int SLOW_BYTES = 65 * SLOW_BYTES_PER_SECOND;

    @TempDir
    private Path temp;

    @Test
    void theExampleForProductionPassesS3() throws Exception {
        Daemon.assumeOnPath("traefik");
        int port = Daemon.freePort();
        try (Kubernetes kubernetes = new Kubernetes(temp);
                StoreProcess store = install(kubernetes, "--set=tlsRoute.parentRefs[0].namespace=store")) {
            createGateway(kubernetes.api(), port);
            assertPasses(kubernetes.api(), port, "--providers.kubernetesGateway=true", client -> {
                client.assertEverythingPasses("routed", store.s3().getHost());
                try (S3Client s3 = client.s3(false)) {
                    s3.putObject(
                            put -> put.bucket("routed").key("slow"),
                            RequestBody.fromContentProvider(HelmTraefikIT::slowBody, SLOW_BYTES, "text/plain"));
                    assertThat(s3.headObject(head -> head.bucket("routed").key("slow"))
                                    .contentLength())
                            .isEqualTo(SLOW_BYTES);
                }
            });
        }
    }

    @Test
    void theValuesOfTheManualAlsoPassTheAddressOfTheClient() throws Exception {
        Daemon.assumeOnPath("traefik");
        try (Kubernetes kubernetes = new Kubernetes(temp)) {
            String block = manual().replaceFirst("(?s).*\n(    tlsRoute:.*?\n)\n.*", "$1");
            Path values = Files.writeString(
                    temp.resolve("values.yaml"),
                    block.replace("192.0.2.0/24", kubernetes.api().url().getHost()));
            try (var _ = install(kubernetes, "--values=" + values)) {
                assertPasses(
                        kubernetes.api(),
                        Daemon.freePort(),
                        "--providers.kubernetesCRD=true",
                        client -> client.assertEverythingPasses("routed"));
            }
        }
    }

    private static String manual() throws IOException {
        return Files.readString(Checkout.directory().resolve("docs/deploy/kubernetes.md"));
    }

    /** Installs the example, and starts a store with its settings for S3 as the only endpoint of its service. */
    private StoreProcess install(Kubernetes kubernetes, String values) throws Exception {
        kubernetes.defineKinds();
        kubernetes.helm("install", "coffer", CHART, PRODUCTION, values);
        JsonNode settings = JsonMapper.shared().readTree(kubernetes.helm("get", "values", "coffer", "--output=json"));
        Path config = Files.writeString(temp.resolve("coffer.yaml"), """
                s3: %s
                tls: {enabled: true, certificate: %2$s/tls.crt, key: %2$s/tls.key}
                """.formatted(settings.at("/config/s3"), temp));
        String address = kubernetes.api().url().getHost();
        int port = Daemon.freePort();
        kubernetes.api().send("POST", "/apis/discovery.k8s.io/v1/namespaces/store/endpointslices", """
                {"metadata": {"name": "coffer", "labels": {"kubernetes.io/service-name": "coffer"}}, "addressType": "IPv4",
                 "endpoints": [{"addresses": ["%s"], "conditions": {"ready": true}}], "ports": [{"name": "s3", "port": %d}]}""".formatted(
                        address, port));
        return StoreProcess.start(
                List.of(temp.resolve("data")), "--config", config.toString(), "--s3", address + ":" + port);
    }

    private void assertPasses(KubernetesApi api, int port, String option, ThrowingConsumer<ProxiedClient> check)
            throws Exception {
        assertThat(manual()).contains(option);
        try (var _ = traefik(api, port, option);
                ProxiedClient client = new ProxiedClient("https", port)) {
            await().pollInterval(Duration.ofSeconds(1)).ignoreExceptions().untilAsserted(() -> listBuckets(port));
            check.accept(client);
        } finally {
            System.out.println(Files.readString(temp.resolve("traefik.log")));
        }
    }

    /** Uses a new connection, because Traefik itself keeps answering one that has preceded the route. */
    private static void listBuckets(int port) throws Exception {
        try (ProxiedClient client = new ProxiedClient("https", port);
                S3Client s3 = client.s3(false)) {
            s3.listBuckets();
        }
    }

    private static void createGateway(KubernetesApi api, int port) throws IOException, InterruptedException {
        api.send("POST", GATEWAY_API + "gatewayclasses", """
                {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "GatewayClass", "metadata": {"name": "traefik"},
                 "spec": {"controllerName": "traefik.io/gateway-controller"}}""");
        api.send("POST", GATEWAY_API + "namespaces/store/gateways", """
                {"apiVersion": "gateway.networking.k8s.io/v1", "kind": "Gateway", "metadata": {"name": "public"},
                 "spec": {"gatewayClassName": "traefik", "listeners": [{"name": "tls", "protocol": "TLS", "port": %d,
                  "allowedRoutes": {"namespaces": {"from": "All"}}, "tls": {"mode": "Passthrough"}}]}}""".formatted(port));
    }

    /** Its environment is emptied, so that it finds no other Kubernetes. */
    private Daemon traefik(KubernetesApi api, int port, String option) throws IOException {
        return new Daemon(
                temp.resolve("traefik.log"),
                port,
                "env",
                "-i",
                "PATH=" + System.getenv("PATH"),
                "KUBECONFIG=" + api.kubeconfig(),
                "traefik",
                "--global.checkNewVersion=false",
                "--entryPoints.websecure.address=127.0.0.1:" + port,
                option);
    }

    private static InputStream slowBody() {
        return new ByteArrayInputStream(new byte[SLOW_BYTES]) {
            @Override
            public synchronized int read(byte[] target, int offset, int length) {
                int read = super.read(target, offset, length);
                LockSupport.parkNanos(read * 1_000_000_000L / SLOW_BYTES_PER_SECOND);
                return read;
            }
        };
    }
}
