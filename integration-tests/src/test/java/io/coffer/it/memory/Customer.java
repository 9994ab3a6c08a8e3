package io.coffer.it.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.session.ClientSession;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.urlconnection.UrlConnectionHttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.iam.IamClient;
import software.amazon.awssdk.services.iam.model.AccessKey;
import tools.jackson.databind.json.JsonMapper;

/** The account of a new tenant with one bucket, and its ways into the store. */
final class Customer implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    final Store store;
    final String bucket;

    private final Store atSwift;
    private final String token;
    private final String account;

    Customer(Store root, URI swift, String name) {
        admin(root, "POST", "tenants", "{'name':'%s'}".formatted(name));
        admin(root, "POST", "accounts", "{'name':'%s-office','tenant':'%1$s'}".formatted(name));
        String key = admin(root, "POST", "keys", "{'account':'%s-office'}".formatted(name));
        store = new Store(root.endpoint(), root.adminEndpoint(), field(key, "accessKey"), field(key, "secretKey"));
        bucket = store.newBucket();
        atSwift = new Store(swift, swift, store.accessKey(), store.secretKey());
        RawResponse login = atSwift.request("GET", "/auth/v1.0")
                .anonymous()
                .header("X-Auth-User", store.accessKey())
                .header("X-Auth-Key", store.secretKey())
                .send();
        token = Objects.requireNonNull(login.header("X-Auth-Token"));
        account = URI.create(Objects.requireNonNull(login.header("X-Storage-Url")))
                .getPath();
    }

    static String admin(Store sender, String method, String path, String body) {
        RawResponse answer = sender.admin(method, "/v1/" + path)
                .body(body.replace('\'', '"'))
                .send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return answer.text();
    }

    private static String field(String json, String name) {
        return JsonMapper.shared().readTree(json).path(name).asString();
    }

    /** A key of the greatest length, which XML makes five times as long. */
    static String longKey(int number) {
        return "long/%04d".formatted(number) + "&".repeat(1015);
    }

    void putLongKeys(int count) throws Exception {
        List<Callable<Object>> puts = IntStream.range(0, count)
                .<Callable<Object>>mapToObj(i -> () ->
                        store.s3().putObject(put -> put.bucket(bucket).key(longKey(i)), RequestBody.fromString("x")))
                .toList();
        try (ExecutorService threads = Executors.newFixedThreadPool(16)) {
            for (Future<Object> put : threads.invokeAll(puts)) {
                put.get();
            }
        }
    }

    /** A user who may read the bucket through ten policies of nearly the greatest length. The caller closes it. */
    Store newUserWithLongPolicies(String name) {
        try (IamClient iam = IamClient.builder()
                .endpointOverride(store.endpoint())
                .region(Region.US_EAST_1)
                .httpClientBuilder(UrlConnectionHttpClient.builder())
                .credentialsProvider(store.credentials())
                .build()) {
            iam.createUser(user -> user.userName(name));
            for (int i = 0; i < 10; i++) {
                String id = name + "-" + i;
                String others = IntStream.range(0, 650)
                        .mapToObj(n -> ",'arn:aws:s3:::*%s/%d*'".formatted(id, n))
                        .collect(Collectors.joining());
                String document =
                        "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':'s3:GetObject','Resource':['arn:aws:s3:::%s/*'%s]}]}"
                                .formatted(bucket, others)
                                .replace('\'', '"');
                String arn = iam.createPolicy(policy -> policy.policyName(id).policyDocument(document))
                        .policy()
                        .arn();
                iam.attachUserPolicy(user -> user.userName(name).policyArn(arn));
            }
            AccessKey key = iam.createAccessKey(user -> user.userName(name)).accessKey();
            return new Store(store.endpoint(), store.adminEndpoint(), key.accessKeyId(), key.secretAccessKey());
        }
    }

    RawRequest s3(String method, String target) {
        return store.request(method, "/" + bucket + target);
    }

    RawRequest swift(String method, String target) {
        return atSwift.request(method, account + target).anonymous().header("X-Auth-Token", token);
    }

    ClientSession logIn(SshClient ssh, int port) throws IOException {
        ClientSession session = ssh.connect(store.accessKey(), "127.0.0.1", port)
                .verify(PATIENCE)
                .getSession();
        session.addPasswordIdentity(store.secretKey());
        session.auth().verify(PATIENCE);
        return session;
    }

    @Override
    public void close() {
        store.close();
        atSwift.close();
    }
}
