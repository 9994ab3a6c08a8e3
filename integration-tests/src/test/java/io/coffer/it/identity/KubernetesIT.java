package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    @TempDir
    private Path temp;

    @Test
    void aServiceAccountAssumesTheRoleThatTrustsIt() throws Exception {
        KubernetesApi.assumeInstalled();
        Path config =
                Files.writeString(temp.resolve("coffer.yaml"), """
                outbound: {allowed-for-tenants: [127.0.0.1]}
                federation: {account-providers-ca-file: %s}
                """.formatted(temp.resolve(KubernetesApi.AUTHORITY)));
        try (KubernetesApi api = new KubernetesApi(temp, "127.0.0.1");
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
            String job = tokenOf(api, "job");
            String other = tokenOf(api, "other");
            api.create("/apis/rbac.authorization.k8s.io/v1/clusterrolebindings", """
                    {"metadata": {"name": "issuer-discovery"},
                     "roleRef": {"kind": "ClusterRole", "name": "system:service-account-issuer-discovery"},
                     "subjects": [{"kind": "Group", "name": "system:unauthenticated"}]}""");
            String provider = iam.createOpenIDConnectProvider(
                            request -> request.url(api.url().toString()).clientIDList("coffer"))
                    .openIDConnectProviderArn();
            String trust = """
                    {"Version": "2012-10-17", "Statement": [{"Effect": "Allow", "Action": "sts:AssumeRoleWithWebIdentity",
                     "Principal": {"Federated": "%s"},
                     "Condition": {"StringEquals": {"127.0.0.1:%d:sub": "system:serviceaccount:default:job"}}}]}""".formatted(provider, api.url().getPort());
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

    /** Creates a service account and returns a token as it is projected into pods. */
    private static String tokenOf(KubernetesApi api, String name) {
        api.create("/api/v1/namespaces/default/serviceaccounts", "{\"metadata\": {\"name\": \"" + name + "\"}}");
        return api.token("default", name, "[\"coffer\"]");
    }
}
