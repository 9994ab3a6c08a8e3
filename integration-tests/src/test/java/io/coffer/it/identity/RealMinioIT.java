package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/** Fills a real MinIO, runs the commands of from-minio.md, and sends the same requests to both stores. It needs minio and mc on the PATH. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class RealMinioIT {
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
    void rightsAndObjectsArriveAsThePageSays() throws Exception {
        StoreProcess process = StoreProcess.start(List.of(directory.resolve("coffer")), Map.of());
        try (Store here = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Minio minio = new Minio(directory)) {
            Store there = minio.store();
            aliases.put("old", there);
            aliases.put("new", here);
            fill(there);
            followThePage(here);

            assertThat(here.request("GET", "/photos/a").send().text()).isEqualTo("second");
            assertThat(here.request("GET", "/photos/a?tagging").send().element("Key"))
                    .isEqualTo("kept");
            assertThat(here.request("GET", "/photos?versions").send().elements("Key"))
                    .containsExactly("a");
            assertThat(here.request("GET", "/photos?lifecycle").send().elements("ID"))
                    .hasSize(3);
            for (String user : POLICIES.keySet()) {
                assertThat(rights(here, user)).as(user).isEqualTo(rights(there, user));
            }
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

    /** Runs the first block of commands. */
    private void followThePage(Store here) throws Exception {
        List<String> commands = Files.readAllLines(Checkout.directory().resolve("docs/start/from-minio.md")).stream()
                .dropWhile(line -> !line.startsWith("    "))
                .takeWhile(line -> line.startsWith("    "))
                .map(line -> line.replaceAll("#.*", "").strip())
                .toList();
        assertThat(commands).hasSize(4);
        for (String command : commands) {
            if (command.startsWith("mc ")) {
                mc(command.substring("mc ".length()));
                continue;
            }
            List<String> words = new ArrayList<>(List.of(
                    "--admin=" + here.adminEndpoint(),
                    "--access-key=" + here.accessKey(),
                    "--secret-key=" + here.secretKey()));
            for (String word : command.substring("./coffer admin ".length()).split(" ", -1)) {
                words.add(word.endsWith(".zip") ? directory.resolve(word).toString() : word);
            }
            words.add("--s3=" + here.endpoint());
            StringWriter out = new StringWriter();
            int status = new AdminCommand()
                    .commandLine("import")
                    .setOut(new PrintWriter(out))
                    .execute(words.toArray(String[]::new));
            assertThat(status).as(out.toString()).isZero();
        }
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
