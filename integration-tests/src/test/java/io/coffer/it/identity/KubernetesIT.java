package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.io.File;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.sts.StsClient;

/** Service accounts of a real Kubernetes API server assume a role, set up as docs/use/federation.md describes. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
final class KubernetesIT {
    private static final String ADMIN_TOKEN = "token-of-the-test";
    private static final String ACCOUNTS = "/api/v1/namespaces/default/serviceaccounts";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    private final TestAuthority authority = new TestAuthority();
    private final int etcdPort = Daemon.freePort();
    private final int apiPort = Daemon.freePort();
    private final String issuer = "https://127.0.0.1:" + apiPort;

    @TempDir
    private Path temp;

    KubernetesIT() throws Exception {}

    @Test
    void aServiceAccountAssumesTheRoleThatTrustsIt() throws Exception {
        assumeTrue(isOnPath("etcd") && isOnPath("kube-apiserver"), "etcd and kube-apiserver are not on the PATH");
        Path config = Files.writeString(
                temp.resolve("coffer.yaml"), """
                outbound: {allowed-for-tenants: [127.0.0.1]}
                federation: {account-providers-ca-file: %s}
                """.formatted(authority.write(temp.resolve("authority.pem"))));
        try (Daemon _ = etcd();
                Daemon _ = apiServer();
                StoreProcess store = StoreProcess.start(List.of(temp.resolve("data")), "--config", config.toString());
                SdkHttpClient http = UrlConnectionHttpClient.create();
                IamClient iam = IamClient.builder()
                        .endpointOverride(store.s3())
                        .region(Region.US_EAST_1)
                        .credentialsProvider(StaticCredentialsProvider.create(
                                AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                        .httpClient(http)
                        .build();
                StsClient sts = StsClient.builder()
                        .endpointOverride(store.s3())
                        .region(Region.US_EAST_1)
                        .credentialsProvider(AnonymousCredentialsProvider.create())
                        .httpClient(http)
                        .build()) {
            String job = tokenOf("job");
            String other = tokenOf("other");
            create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                    {"metadata": {"name": "issuer-discovery"},
                     "roleRef": {"kind": "ClusterRole", "name": "system:service-account-issuer-discovery"},
                     "subjects": [{"kind": "Group", "name": "system:unauthenticated"}]}""");
            String provider = iam.createOpenIDConnectProvider(
                            request -> request.url(issuer).clientIDList("coffer"))
                    .openIDConnectProviderArn();
            String trust = """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
                     "Principal": {"Federated": "%s"},
                     "Condition": {"StringEquals": {"127.0.0.1:%d:sub": "system:serviceaccount:default:job"}}}]}""".formatted(provider, apiPort);
            String role = iam.createRole(request -> request.roleName("job").assumeRolePolicyDocument(trust))
                    .role()
                    .arn();

            await().atMost(PATIENCE)
                    .ignoreExceptions()
                    .untilAsserted(
                            () -> assertThat(assume(sts, role, job)).isEqualTo("system:serviceaccount:default:job"));
            assertThatThrownBy(() -> assume(sts, role, other)).hasMessageContaining("is not authorized");
        }
    }

    private static String assume(StsClient sts, String role, String token) {
        return sts.assumeRoleWithWebIdentity(
                        request -> request.roleArn(role).roleSessionName("pod").webIdentityToken(token))
                .subjectFromWebIdentityToken();
    }

    private static boolean isOnPath(String program) {
        return Stream.of(String.valueOf(System.getenv("PATH")).split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, program)));
    }

    private Daemon etcd() throws Exception {
        return new Daemon(
                temp.resolve("etcd.log"),
                etcdPort,
                "etcd",
                "--data-dir=" + temp.resolve("etcd"),
                "--listen-client-urls=http://127.0.0.1:" + etcdPort,
                "--advertise-client-urls=http://127.0.0.1:" + etcdPort,
                "--listen-peer-urls=http://127.0.0.1:" + Daemon.freePort());
    }

    private Daemon apiServer() throws Exception {
        Path certificate = authority.server("127.0.0.1").write(temp.resolve("server.pem"));
        Path signing = authority.server("127.0.0.1").write(temp.resolve("signing.pem"));
        Path tokens = Files.writeString(temp.resolve("tokens"), ADMIN_TOKEN + ",admin,1,system:masters\n");
        return new Daemon(
                temp.resolve("api.log"),
                apiPort,
                "kube-apiserver",
                "--etcd-servers=http://127.0.0.1:" + etcdPort,
                "--bind-address=127.0.0.1",
                "--advertise-address=127.0.0.1",
                "--endpoint-reconciler-type=none",
                "--secure-port=" + apiPort,
                "--tls-cert-file=" + certificate,
                "--tls-private-key-file=" + certificate,
                "--token-auth-file=" + tokens,
                "--authorization-mode=RBAC",
                "--service-account-issuer=" + issuer,
                "--service-account-jwks-uri=" + issuer + "/openid/v1/jwks",
                "--service-account-key-file=" + signing,
                "--service-account-signing-key-file=" + signing);
    }

    /** Creates a service account and returns a token as it is projected into pods. */
    private String tokenOf(String name) {
        create(ACCOUNTS, "{\"metadata\": {\"name\": \"" + name + "\"}}");
        return create(ACCOUNTS + "/" + name + "/token", "{\"spec\": {\"audiences\": [\"coffer\"]}}")
                .replaceFirst("(?s).*\"token\": ?\"([^\"]+)\".*", "$1");
    }

    /** The server takes connections before it has made its namespaces and roles, so the request is repeated. */
    private String create(String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(issuer + path))
                .header("Authorization", "Bearer " + ADMIN_TOKEN)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return await().atMost(PATIENCE)
                .pollInterval(Duration.ofMillis(500))
                .ignoreExceptions()
                .until(() -> send(request), answer -> answer.statusCode() == 201)
                .body();
    }

    private HttpResponse<String> send(HttpRequest request) throws Exception {
        try (HttpClient client =
                HttpClient.newBuilder().sslContext(authority.context(null)).build()) {
            return client.send(request, HttpResponse.BodyHandlers.ofString());
        }
    }
}
