package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Daemon;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The changes of access between release 0.3.0 and this one, as {@code upgrade check} and {@code harden} name them for a real store. */
@OwnStore
@Tag(Suite.UPGRADE)
class ChangedAccessIT {
    private static final String NULL = "'Condition':{'Null':{'aws:MultiFactorAuthPresent':'true'}}";
    private static final String OPEN = "{'Statement':{'Effect':'Deny','Action':'s3:*','Resource':'*'," + NULL + "}}";
    private static final String STRICT = OPEN.replace("Null", "Bool").replace("true", "false");
    private static final String RIGHT = STRICT.replace("Bool", "BoolIfExists");

    @TempDir
    private Path directory;

    @Test
    void aStoreWithoutSuchPoliciesOrKeystoneIsToldSo() throws Exception {
        try (StoreProcess process = start(EarlierRelease.program(EarlierRelease.THIRD), Map.of());
                Store store = client(process)) {
            store.newBucket();
            send(store, "POST accounts/root/policies {'name':'right','document':" + RIGHT + "}");

            JsonNode check = check(store);

            assertThat(check.path("unaffected").toString())
                    .contains("no stored policy", "no host uses a cloud's Keystone");
            assertThat(check.path("changes").toString())
                    .contains("session policies")
                    .doesNotContain("access under", "not searched", "Keystone");
        }
    }

    @Test
    void anInlinePolicyThatTheSecondReleaseDoesNotShowIsNamedAsUnread() throws Exception {
        try (StoreProcess process = start(EarlierRelease.program(EarlierRelease.SECOND), Map.of());
                Store store = client(process);
                IamClient iam = IamClient.builder()
                        .endpointOverride(store.endpoint())
                        .region(Region.US_EAST_1)
                        .httpClientBuilder(UrlConnectionHttpClient.builder())
                        .credentialsProvider(store.credentials())
                        .build()) {
            iam.createUser(user -> user.userName("ann"));
            iam.putUserPolicy(put -> put.userName("ann").policyName("inner").policyDocument(OPEN.replace('\'', '"')));

            JsonNode check = check(store);

            assertThat(check.path("changes").toString())
                    .contains("could not be searched", "policy inner of user ann@root");
            assertThat(check.path("unaffected")).isEmpty();
        }
    }

    @Test
    void everyKindOfPolicyIsNamedBeforeAndAfterTheRestart() throws Exception {
        Map<String, String> keystone = Map.of(
                "COFFER_FEDERATION_KEYSTONE_URL",
                "http://127.0.0.1:" + Daemon.freePort() + "/v3",
                "COFFER_FEDERATION_KEYSTONE_PASSWORD",
                "unused");
        String[] names;
        try (StoreProcess process = start(EarlierRelease.program(EarlierRelease.THIRD), keystone);
                Store store = client(process);
                Store customer = store.newAccount()) {
            String key = storePolicies(store);
            protect(store, "own");
            protect(customer, "foreign");
            names = new String[] {
                "policy open@root",
                "policy strict@root",
                "policy inner of user ann@root",
                "policy inner of group staff@root",
                "trust policy of role visitor@root",
                "key " + key,
                "bucket own"
            };

            assertThat(check(store).path("changes").toString())
                    .contains(names)
                    .contains("lose access under: policy strict@root.", "buckets foreign were not searched")
                    .contains("this store uses a cloud's Keystone")
                    .doesNotContain("policy right");
            assertThat(process.stop()).isZero();
        }
        try (StoreProcess process = start(CofferCommand.program(), Map.of());
                Store store = client(process)) {
            assertThat(check(store).path("changes").toString())
                    .contains(names)
                    .contains("bucket foreign")
                    .doesNotContain("policy right", "not searched");

            CofferCommand.admin(process.admin().toString(), "upgrade", "finish");
            assertThat(send(store, "GET hardening").text())
                    .contains(names)
                    .contains("bucket foreign")
                    .doesNotContain("policy right");
        }
    }

    /** Returns the access key that has a policy of its own. */
    private static String storePolicies(Store store) {
        String root = " accounts/root/";
        send(store, "POST" + root + "policies {'name':'open','document':" + OPEN + "}");
        send(store, "POST" + root + "policies {'name':'strict','document':" + STRICT + "}");
        send(store, "POST" + root + "policies {'name':'right','document':" + RIGHT + "}");
        send(store, "POST" + root + "users {'name':'ann'}");
        send(store, "PUT" + root + "users/ann/inline-policies/inner {'document':" + OPEN + "}");
        send(store, "POST" + root + "groups {'name':'staff'}");
        send(store, "PUT" + root + "groups/staff/inline-policies/inner {'document':" + OPEN + "}");
        send(
                store,
                "POST" + root
                        + "roles {'name':'visitor','trustPolicy':{'Statement':{'Effect':'Deny','Action':'sts:AssumeRole',"
                        + "'Principal':{'AWS':'*'}," + NULL + "}}}");
        return JsonMapper.shared()
                .readTree(send(store, "POST keys {'account':'root','user':'ann','policy':" + OPEN + "}")
                        .text())
                .path("accessKey")
                .asString();
    }

    private static void protect(Store owner, String bucket) {
        owner.s3().createBucket(create -> create.bucket(bucket));
        String policy =
                "{'Statement':{'Effect':'Deny','Principal':'*','Action':'s3:DeleteObject','Resource':'arn:aws:s3:::%s/*',%s}}";
        owner.s3()
                .putBucketPolicy(put ->
                        put.bucket(bucket).policy(policy.formatted(bucket, NULL).replace('\'', '"')));
    }

    private static JsonNode check(Store store) throws Exception {
        return CofferCommand.admin(
                store.adminEndpoint().toString(),
                "upgrade",
                "check",
                "--s3",
                store.endpoint().toString());
    }

    private static RawResponse send(Store store, String request) {
        String[] words = request.replace('\'', '"').split(" ", 3);
        RawResponse answer = store.admin(words[0], "/v1/" + words[1])
                .body(words.length > 2 ? words[2] : "")
                .send();
        assertThat(answer.status()).as(answer.text()).isBetween(200, 299);
        return answer;
    }

    private StoreProcess start(Path program, Map<String, String> environment) throws Exception {
        return StoreProcess.start(program, List.of(directory), environment);
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }
}
