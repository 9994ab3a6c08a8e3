package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.release.ManualPage;
import io.coffer.it.store.Store;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Fills a real MinIO, runs the commands of from-minio.md, and sends the same requests to both stores. It needs minio and mc on the PATH. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class RealMinioIT {
    private static final ManualPage PAGE = new ManualPage("docs/start/from-minio.md");
    private static final String SECRET = "the-secret";
    private static final String ALL = "{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::*']},";

    /** The statements of each policy. Its holder has the same name. */
    private static final Map<String, String> POLICIES = Map.of(
            "no-delete", ALL + statement("Deny", "DeleteObject", "photos/*"),
            "no-read", ALL + statement("Deny", "GetObject", "photos/*"),
            "no-versions", ALL + statement("Deny", "GetObjectVersion", "photos/*"),
            "no-photos", ALL + statement("Deny", "*", "photos/*"),
            "all-photos", statement("Allow", "*", "photos/*"),
            "reader", statement("Allow", "GetObject", "photos/*") + "," + statement("Allow", "ListBucket", "photos"),
            "idle",
                    statement("Allow", "DeleteObjectVersion", "photos/*") + ","
                            + statement("Allow", "GetObjectTagging", "photos/*"),
            "own-folder", statement("Allow", "*", "photos/${aws:userid}/*"));

    @TempDir
    private Path directory;

    private final Map<String, Store> aliases = new TreeMap<>();

    private static String statement(String effect, String action, String resource) {
        return "{'Effect':'%s','Action':['s3:%s'],'Resource':['arn:aws:s3:::%s']}".formatted(effect, action, resource);
    }

    @Test
    void rightsAndVersionsArriveAsThePageSays() throws Exception {
        StoreProcess process = StoreProcess.start(List.of(directory.resolve("coffer")), Map.of());
        try (Store here = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Minio minio = new Minio(directory)) {
            Store there = minio.store();
            aliases.put("old", there);
            aliases.put("new", here);
            fill(there);
            List<String> versions = versions(there);
            assertThat(versions).hasSize(4);

            follow("1. Import users and buckets");
            follow("2. Adopt each bucket");
            assertThat(versions(here)).as("before the copy is finished").isEqualTo(versions);
            try (Store client = new Store(here.endpoint(), here.adminEndpoint(), "all-photos", SECRET)) {
                assertThat(client.request("GET", "/photos/a").send().text()).isEqualTo("second");
                put(client, "switched");
            }
            assertThat(follow("3. Switch the clients")).contains("photos");
            await("the write-back")
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> there.request("GET", "/photos/switched").send().status() == 200);
            follow("4. Finish");

            assertThat(here.request("GET", "/photos/a").send().text()).isEqualTo("second");
            assertThat(here.request("GET", "/photos/a?tagging").send().element("Key"))
                    .isEqualTo("kept");
            assertThat(versions(here)).hasSize(5).containsSubsequence(versions);
            assertThat(here.request("GET", "/photos?lifecycle").send().elements("ID"))
                    .hasSize(4)
                    .endsWith("abort-stale-uploads");
            for (String user : POLICIES.keySet()) {
                assertThat(rights(here, user)).as(user).isEqualTo(rights(there, user));
            }

            String oldest = "/photos/a?versionId=" + versions.get(1).split(" ", -1)[1];
            assertThat(there.request("DELETE", oldest).send().status()).isEqualTo(204);
            assertThat(here.request("GET", oldest).send().text())
                    .as("a version that MinIO no longer has")
                    .isEqualTo("first");
        } finally {
            process.stop();
        }
    }

    @Test
    void mcSetsShowsAndClearsAQuota() throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(directory.resolve("coffer")), Map.of());
                Store here =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)) {
            aliases.put("new", here);
            mc("mb new/photos");
            mc("quota set new/photos --size 1KiB");
            assertThat(mc("quota info new/photos")).contains("hard quota of 1.0 KiB");
            String large = "x".repeat(1025);
            assertThat(here.request("PUT", "/photos/k").body(large).send().element("Code"))
                    .isEqualTo("QuotaExceeded");
            mc("quota clear new/photos");
            assertThat(mc("quota info new/photos")).contains("quota of 0 B");
            assertThat(here.request("PUT", "/photos/k").body(large).send().status())
                    .isEqualTo(200);
        }
    }

    private void fill(Store there) throws Exception {
        mc("mb --with-lock old/photos old/other");
        mc("ilm rule add --noncurrent-expire-newer 5 old/photos");
        mc("ilm rule add --prefix tmp/ --expire-days 30 old/photos");
        mc("ilm rule add --prefix logs/ --noncurrent-expire-days 7 --expire-delete-marker old/photos");
        mc("anonymous set download old/photos/public");
        for (String body : List.of("first", "second")) {
            assertThat(there.request("PUT", "/photos/a")
                            .header("x-amz-tagging", "kept=yes")
                            .body(body)
                            .send()
                            .status())
                    .isEqualTo(200);
        }
        put(there, "deleted");
        assertThat(there.request("DELETE", "/photos/deleted").send().status()).isEqualTo(204);
        for (Map.Entry<String, String> policy : POLICIES.entrySet()) {
            String name = policy.getKey();
            Files.writeString(
                    directory.resolve("policy.json"),
                    ("{'Version':'2012-10-17','Statement':[" + policy.getValue() + "]}").replace('\'', '"'));
            mc("admin policy create old " + name + " policy.json");
            mc("admin user add old " + name + " " + SECRET);
            mc("admin policy attach old " + name + " --user " + name);
        }
    }

    /** Runs the commands of one step. The secret key of the remote is on standard input. */
    private String follow(String step) throws Exception {
        Store here = aliases.get("new");
        String output = "";
        for (String line : PAGE.commands(step).lines().toList()) {
            String command = line.replaceAll("#.*", "").strip();
            if (command.startsWith("mc ")) {
                output = mc(command.substring("mc ".length()));
                continue;
            }
            String local = command.replace(
                            "https://minio.example.com:9000",
                            aliases.get("old").endpoint().toString())
                    .replace("import minio", "import minio --s3 " + here.endpoint());
            List<String> words = new ArrayList<>(List.of(local.split(" ", -1)));
            assertThat(words.set(0, CofferCommand.program().toString())).isEqualTo("coffer");
            Path log = directory.resolve("command.log");
            ProcessBuilder builder = CofferCommand.process(words)
                    .directory(directory.toFile())
                    .redirectInput(Files.writeString(directory.resolve("secret"), SECRET + "\n")
                            .toFile())
                    .redirectErrorStream(true)
                    .redirectOutput(log.toFile());
            builder.environment().put("COFFER_ADMIN", here.adminEndpoint().toString());
            Process process = builder.start();
            try {
                assertThat(process.waitFor(5, TimeUnit.MINUTES)).as(command).isTrue();
                output = Files.readString(log);
                assertThat(process.exitValue()).as("%s: %s", command, output).isZero();
            } finally {
                process.destroyForcibly();
            }
        }
        return output;
    }

    /** The keys, ids and ETags of all versions and delete markers, in their order. */
    private static List<String> versions(Store store) {
        var listing = store.s3().listObjectVersions(list -> list.bucket("photos"));
        return Stream.concat(
                        listing.versions().stream().map(one -> one.key() + " " + one.versionId() + " " + one.eTag()),
                        listing.deleteMarkers().stream().map(one -> one.key() + " " + one.versionId()))
                .toList();
    }

    private String mc(String words) throws Exception {
        return Minio.mc(directory, aliases, words);
    }

    /** Whether each request of a user is refused, and the buckets that the user sees. */
    private static Map<String, Object> rights(Store root, String name) {
        String object = "/photos/" + name + "/k";
        String version = "versionId=" + put(root, name + "/k");
        put(root, name + "/k");
        put(root, "public/k");
        Map<String, Object> outcomes = new TreeMap<>();
        try (Store user = new Store(root.endpoint(), root.adminEndpoint(), name, SECRET)) {
            for (String request : List.of(
                    "GET /",
                    "GET /photos",
                    "GET /photos?versions",
                    "GET /photos?location",
                    "GET /photos?policy",
                    "GET /photos?acl",
                    "GET /other",
                    "GET /photos/public/k",
                    "GET " + object,
                    "GET " + object + "?VERSION",
                    "GET " + object + "?tagging&VERSION",
                    "DELETE " + object + "?tagging&VERSION",
                    "PUT " + object,
                    "DELETE " + object + "?VERSION",
                    "DELETE " + object)) {
                String[] parts = request.replace("VERSION", version).split(" ", 2);
                int status = user.request(parts[0], parts[1]).body("").send().status();
                outcomes.put(request, status / 100 == 2 ? "allowed" : status);
            }
            outcomes.put("buckets", user.request("GET", "/").send().elements("Name"));
            outcomes.put(
                    "anonymous",
                    user.request("GET", "/photos/public/k").anonymous().send().status());
        }
        return outcomes;
    }

    private static String put(Store root, String key) {
        return root.s3()
                .putObject(put -> put.bucket("photos").key(key), RequestBody.fromString("x"))
                .versionId();
    }
}
