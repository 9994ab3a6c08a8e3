package io.coffer.it.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ListObjectVersionsResponse;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The calls with which tests set replication up and look at both sides. */
final class ReplicationSetup {
    static final Duration PATIENCE = Duration.ofSeconds(90);
    static final String ODD_KEY = "a b+c/ü=1&%41//.";

    private ReplicationSetup() {}

    static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    static RawResponse tryAdmin(Store store, String method, String path, Map<String, ?> document) {
        return store.admin(method, "/v1/" + path)
                .header("Content-Type", "application/json")
                .body(JsonMapper.shared().writeValueAsString(document))
                .send();
    }

    static JsonNode admin(Store store, String method, String path, Map<String, ?> document) {
        return JsonMapper.shared()
                .readTree(ok(tryAdmin(store, method, path, document)).text());
    }

    static RawResponse ok(RawResponse response) {
        assertThat(response.status()).as(response.text()).isBetween(200, 299);
        return response;
    }

    /** Adds a remote with the keys of another store, and returns its name. */
    static String remote(Store store, Store other) {
        return remote(store, other, other.endpoint());
    }

    static String remote(Store store, Store other, URI endpoint) {
        String name = store.freshName();
        admin(
                store,
                "PUT",
                "remotes/" + name,
                Map.of(
                        "endpoint",
                        endpoint.toString(),
                        "accessKey",
                        other.accessKey(),
                        "secretKey",
                        other.secretKey()));
        return name;
    }

    /** Lets a remote get replicas although it does not encrypt, and returns its name. */
    static String allowingUnencrypted(Store store, String remote) {
        command(store, 0, "remote set " + remote + " --allow-unencrypted");
        return remote;
    }

    /** A new bucket with versioning and Object Lock. */
    static String lockable(Store store) {
        return lockable(store, store.freshName());
    }

    static String lockable(Store store, String name) {
        store.s3().createBucket(create -> create.bucket(name).objectLockEnabledForBucket(true));
        return name;
    }

    static String versioned(Store store) {
        String bucket = store.newBucket();
        store.s3()
                .putBucketVersioning(
                        put -> put.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        return bucket;
    }

    static void replicate(Store store, String bucket, String destination) {
        admin(store, "PUT", "buckets/" + bucket + "/replication", Map.of("destination", destination));
    }

    static JsonNode status(Store store, String bucket) {
        return JsonMapper.shared()
                .readTree(ok(store.admin("GET", "/v1/buckets/" + bucket + "/replication")
                                .send())
                        .text())
                .at("/items/0");
    }

    /** Starts an adoption whose background copy is limited to so many bytes per second, and returns the name of the remote. */
    static String adopt(Store store, String bucket, Store old, String oldBucket, long bytesPerSecond) {
        String remote = remote(store, old);
        limit(store, remote, bytesPerSecond);
        admin(store, "PUT", "buckets/" + bucket + "/adoption", Map.of("source", remote + "/" + oldBucket));
        return remote;
    }

    /** @param bytesPerSecond 0 for no limit */
    static void limit(Store store, String remote, long bytesPerSecond) {
        admin(store, "PUT", "remotes/" + remote, Map.of("bytesPerSecond", bytesPerSecond));
    }

    /** Runs {@code coffer admin}, requires an exit status, and returns the output. */
    static String command(Store store, int status, String line) {
        List<String> words = new ArrayList<>(List.of(line.split(" ", -1)));
        words.addAll(List.of(
                "--admin=" + store.adminEndpoint(),
                "--access-key=" + store.accessKey(),
                "--secret-key=" + store.secretKey()));
        StringWriter out = new StringWriter();
        int actual = new AdminCommand()
                .commandLine(words.getFirst())
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    out.write(String.valueOf(failure.getMessage()));
                    return 1;
                })
                .execute(words.toArray(String[]::new));
        assertThat(actual).as(out.toString()).isEqualTo(status);
        return out.toString();
    }

    static void awaitState(Store store, String bucket, String state) {
        await().atMost(PATIENCE).untilAsserted(() -> {
            JsonNode status = status(store, bucket);
            assertThat(status.path("state").asString()).as(status.toString()).isEqualTo(state);
            assertThat(state.equals("interrupted") ? 0 : status.path("waiting").asLong())
                    .isZero();
        });
    }

    /** Compares both sides with their bytes, and returns each finding as its kind, key and detail. */
    static List<String> findings(Store store, String bucket) {
        List<String> findings = new ArrayList<>();
        String after = "";
        do {
            JsonNode page = admin(
                    store,
                    "POST",
                    "buckets/" + bucket + "/replication/verify",
                    Map.of("content", true, "after", after));
            page.path("findings")
                    .forEach(one -> findings.add(one.path("finding").asString() + " "
                            + one.path("key").asString() + " "
                            + one.path("detail").asString()));
            after = page.path("next").asString();
        } while (!after.isEmpty());
        return findings;
    }

    /** All versions and then all delete markers, with their ids, dates to the second, and ETags. */
    static List<String> versions(Store store, String bucket) {
        List<String> lines = new ArrayList<>();
        List<String> markers = new ArrayList<>();
        for (ListObjectVersionsResponse page : store.s3().listObjectVersionsPaginator(list -> list.bucket(bucket))) {
            page.versions()
                    .forEach(one -> lines.add(String.join(
                            " ",
                            one.key(),
                            one.versionId(),
                            "" + one.isLatest(),
                            "" + one.lastModified().getEpochSecond(),
                            one.eTag(),
                            "" + one.size())));
            page.deleteMarkers()
                    .forEach(one ->
                            markers.add(String.join(" ", one.key(), one.versionId(), "" + one.isLatest(), "marker")));
        }
        lines.addAll(markers);
        return lines;
    }

    /** Returns the version id. */
    static String put(Store store, String bucket, String key, String text) {
        return store.s3()
                .putObject(put -> put.bucket(bucket).key(key), RequestBody.fromString(text))
                .versionId();
    }

    /** Deletes every version and delete marker. */
    static void wipe(Store store, String bucket) {
        ListObjectVersionsResponse all = store.s3().listObjectVersions(list -> list.bucket(bucket));
        all.versions().forEach(one -> delete(store, bucket, one.key(), one.versionId()));
        all.deleteMarkers().forEach(one -> delete(store, bucket, one.key(), one.versionId()));
    }

    static void delete(Store store, String bucket, String key, String versionId) {
        store.s3().deleteObject(delete -> delete.bucket(bucket).key(key).versionId(versionId));
    }

    /** The key and the text of each version, in the order of a listing. */
    static List<String> texts(Store store, String bucket) {
        return store.s3().listObjectVersions(list -> list.bucket(bucket)).versions().stream()
                .map(one -> one.key() + " "
                        + store.s3()
                                .getObjectAsBytes(
                                        get -> get.bucket(bucket).key(one.key()).versionId(one.versionId()))
                                .asUtf8String())
                .toList();
    }

    static String text(Store store, String bucket, String key) {
        return store.s3().getObjectAsBytes(get -> get.bucket(bucket).key(key)).asUtf8String();
    }

    static void tag(Store store, String bucket, String key, String versionId, String value) {
        store.s3()
                .putObjectTagging(put -> put.bucket(bucket)
                        .key(key)
                        .versionId(versionId)
                        .tagging(tags -> tags.tagSet(tag -> tag.key("t").value(value))));
    }

    static List<String> tags(Store store, String bucket, String key, String versionId) {
        return store.s3().getObjectTagging(get -> get.bucket(bucket).key(key).versionId(versionId)).tagSet().stream()
                .map(tag -> tag.value())
                .toList();
    }

    static byte[] bytes(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    /** Uploads parts of these sizes, under the numbers 2, 4 and so on if there are to be gaps. */
    static void multipart(Store store, String bucket, String key, Map<String, String> headers, int step, int... sizes) {
        RawRequest create = store.request("POST", "/" + bucket + "/" + key + "?uploads");
        headers.forEach(create::header);
        String upload = ok(create.send()).element("UploadId");
        StringBuilder parts = new StringBuilder();
        for (int i = 1; i <= sizes.length; i++) {
            RawRequest part =
                    store.request("PUT", "/" + bucket + "/" + key + "?partNumber=" + i * step + "&uploadId=" + upload);
            headers.forEach((name, value) -> {
                if (name.contains("customer")) {
                    part.header(name, value);
                }
            });
            String etag = ok(part.body(bytes(sizes[i - 1])).send()).header("ETag");
            parts.append("<Part><PartNumber>" + i * step + "</PartNumber><ETag>" + etag + "</ETag></Part>");
        }
        ok(store.request("POST", "/" + bucket + "/" + key + "?uploadId=" + upload)
                .body("<CompleteMultipartUpload>" + parts + "</CompleteMultipartUpload>")
                .send());
    }

    static String rule(String destination, String more) {
        return "<Rule><Status>Enabled</Status>" + more + "<Destination><Bucket>arn:aws:s3:::" + destination
                + "</Bucket></Destination></Rule>";
    }

    static RawResponse configure(Store store, String bucket, String... rules) {
        return store.request("PUT", "/" + bucket + "?replication")
                .document("<ReplicationConfiguration><Role>arn:aws:iam::000000000000:role/r</Role>"
                        + String.join("", rules) + "</ReplicationConfiguration>")
                .send();
    }

    static String markers(String status) {
        return "<DeleteMarkerReplication><Status>" + status + "</Status></DeleteMarkerReplication>";
    }

    /** A user of the store's account with one policy statement, in which single quotes stand for double ones. */
    static Store user(Store store, String statements) {
        String name = store.freshName();
        String users = "accounts/-/users";
        admin(store, "POST", users, Map.of("name", name));
        admin(
                store,
                "PUT",
                users + "/" + name + "/inline-policies/only",
                Map.of("document", ("{'Version':'2012-10-17','Statement':[" + statements + "]}").replace('\'', '"')));
        JsonNode key = admin(store, "POST", "keys", Map.of("account", "-", "user", name));
        return new Store(
                store.endpoint(),
                store.adminEndpoint(),
                key.path("accessKey").asString(),
                key.path("secretKey").asString());
    }
}
