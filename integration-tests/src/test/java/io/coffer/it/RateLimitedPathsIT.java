package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Every way to a bucket's objects passes the limits of its owner, and paced bytes stay intact. */
@OwnStore
@Tag(Suite.FEATURES)
final class RateLimitedPathsIT {
    private static final int SIZE = 300_001;

    /** Low enough that transfers are cut into slices. */
    private static final String LIMITS =
            "{'reads':1000,'writes':1000,'lists':1000,'bytesIn':1500000,'bytesOut':1500000}";

    private final byte[] object = new byte[SIZE];
    private Store root;

    @Test
    void everyWayInAndOutIsCharged(@TempDir Path directory) throws Exception {
        Random random = new Random(1);
        for (int i = 0; i < SIZE; i++) {
            object[i] = (byte) ('a' + random.nextInt(4));
        }
        Map<String, String> settings = Map.of(
                "COFFER_S3_DOMAINS",
                "example.test",
                "COFFER_DELIVERY_HOSTS",
                "{bucket}.cdn.{domain}",
                "COFFER_WEBSITE_HOSTS",
                "{bucket}.web.{domain}",
                "COFFER_ADMIN_CONSOLE_METRICS_FROM",
                "127.0.0.0/8");
        try (StoreProcess process = StoreProcess.start(List.of(directory), settings);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Store owner = store.newAccount();
                Store stranger = store.newAccount()) {
            root = store;
            publish(owner);
            admin("PUT", "accounts/" + owner.accountId() + "/rate-limit", LIMITS);

            charged(
                    "account",
                    "bytes_in",
                    SIZE,
                    owner.request("PUT", "/films/plain").body(object)::send);
            charged("account", "bytes_in", SIZE, owner.form("films", "form").file("f", object)::send);
            charged(
                    "account",
                    "writes",
                    1,
                    owner.request("PUT", "/films/sealed")
                            .header("x-amz-server-side-encryption", "AES256")
                            .body(object)::send);
            admin("PATCH", "buckets/films/profile", "{'switches':{'s3.compression':'zstd'}}");
            charged(
                    "account",
                    "writes",
                    1,
                    owner.request("PUT", "/films/compressed").body(object)::send);
            for (RawRequest download : List.of(
                    owner.request("GET", "/films/sealed"),
                    owner.request("GET", "/films/compressed"),
                    stranger.request("GET", "/films/form"),
                    owner.request("GET", "/films/plain").anonymous(),
                    owner.request("GET", "/plain").anonymous().header("Host", "films.cdn.example.test"),
                    owner.request("GET", "/plain").anonymous().header("Host", "films.web.example.test"),
                    owner.admin("GET", "/v1/buckets/films/object?key=plain"))) {
                assertThat(charged("account", "bytes_out", SIZE, download::send))
                        .isEqualTo(object);
            }
            for (String key : List.of("plain", "sealed", "compressed")) {
                assertThat(owner.request("GET", "/films/" + key)
                                .header("Range", "bytes=777-99999")
                                .send()
                                .body())
                        .isEqualTo(Arrays.copyOfRange(object, 777, 100_000));
            }
            charged("account", "bytes_out", SIZE, owner.admin("GET", "/v1/buckets/films/archive?name=plain")::send);
            charged(
                    "account",
                    "reads",
                    1,
                    stranger.request("PUT", "/" + stranger.newBucket() + "/copy")
                            .header("x-amz-copy-source", "films/plain")::send);
            aUsersLimitFollowsTheUser(owner);
            assertAll(
                    () -> anIndexDocumentIsADownload(owner),
                    () -> strangersCountOnlyIfTheirDocumentIsAllowed(owner, stranger),
                    () -> aPrivateWebsiteIsFree(owner));
        }
    }

    private void publish(Store owner) {
        owner.s3().createBucket(create -> create.bucket("films"));
        owner.s3()
                .putBucketPolicy(
                        put -> put.bucket("films")
                                .policy(
                                        json(
                                                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::films/*'}]}")));
        owner.s3()
                .putBucketWebsite(put -> put.bucket("films")
                        .websiteConfiguration(site -> site.indexDocument(index -> index.suffix("index.html"))));
        admin("PUT", "buckets/films/policy/public", "");
    }

    private void aUsersLimitFollowsTheUser(Store owner) {
        String users = "accounts/" + owner.accountId() + "/users";
        admin("POST", users, "{'name':'ann'}");
        admin("PUT", users + "/ann/rate-limit", LIMITS);
        JsonNode key = admin("POST", "keys", "{'account':'" + owner.accountId() + "','user':'ann'}");
        try (Store ann = new Store(
                root.endpoint(),
                root.adminEndpoint(),
                key.get("accessKey").asString(),
                key.get("secretKey").asString())) {
            charged("user", "bytes_out", SIZE, ann.request("GET", "/films/plain")::send);
        }
    }

    private void anIndexDocumentIsADownload(Store owner) {
        admin("PATCH", "buckets/films/profile", "{'switches':{'website.listing':'true'}}");
        owner.request("PUT", "/films/new/index.html").body(object).send();
        charged("account", "bytes_out", SIZE, visit("/new/")::send);
        charged("account", "reads", 1, visit("/new/")::send);
        charged("account", "lists", 1, visit("/")::send);
    }

    private void strangersCountOnlyIfTheirDocumentIsAllowed(Store owner, Store stranger) {
        String keys = "<Delete><Object><Key>absent</Key></Object></Delete>";
        RawRequest delete = stranger.request("POST", "/films?delete").document(keys);
        RawRequest tag = stranger.request("PUT", "/films/plain?tagging").document("<Tagging><TagSet/></Tagging>");
        deniedAndFree("writes", delete);
        deniedAndFree("bytes_in", delete);
        deniedAndFree("writes", tag);

        String policy =
                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':['s3:DeleteObject','s3:PutObjectTagging'],"
                        + "'Resource':'arn:aws:s3:::films/*'}]}";
        owner.s3().putBucketPolicy(put -> put.bucket("films").policy(json(policy)));
        charged("account", "writes", 1, delete::send);
        charged("account", "bytes_in", keys.length(), delete::send);
        charged("account", "writes", 1, tag::send);
    }

    private void aPrivateWebsiteIsFree(Store owner) {
        owner.s3().deleteBucketPolicy(delete -> delete.bucket("films"));
        admin("PUT", "buckets/films/policy/off", "");
        deniedAndFree("reads", visit("/plain"));
        deniedAndFree("lists", visit("/"));
    }

    private RawRequest visit(String path) {
        return root.request("GET", path).anonymous().header("Host", "films.web.example.test");
    }

    private void deniedAndFree(String resource, RawRequest request) {
        double before = used("account", resource);
        assertThat(request.send().text()).contains("AccessDenied");
        assertThat(used("account", resource)).as(resource).isEqualTo(before);
    }

    /** Sends a request, which must be charged the amount and at most a hundredth more for its framing. */
    private byte[] charged(String kind, String resource, int amount, Supplier<RawResponse> request) {
        double before = used(kind, resource);
        RawResponse answer = request.get();
        assertThat(answer.status()).as(answer::text).isLessThan(300);
        assertThat(used(kind, resource) - before).isBetween(1.0 * amount, 1.01 * amount);
        return answer.body();
    }

    private double used(String kind, String resource) {
        return root.admin("GET", "/metrics")
                .send()
                .text()
                .lines()
                .filter(line ->
                        line.startsWith("coffer_rate_used_total{kind=\"" + kind) && line.contains('"' + resource + '"'))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private JsonNode admin(String method, String route, String body) {
        RawResponse answer = root.admin(method, "/v1/" + route).body(json(body)).send();
        assertThat(answer.status()).as(answer::text).isLessThan(300);
        return JsonMapper.shared().readTree(answer.text());
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }
}
