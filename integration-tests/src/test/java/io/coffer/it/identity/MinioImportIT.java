package io.coffer.it.identity;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** The files have the form that MinIO's release of January 2025 writes. In them, ' stands for " and ~ for a prefix that makes names unique. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.FEATURES)
class MinioImportIT {
    private static final String READ =
            "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::~photos/*']}]}";

    private static final Map<String, String> IDENTITIES = Map.of(
            "iam-assets/policies.json", """
            {'readwrite':{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::*']}]},
             'readonly':{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3:GetObject'],'Resource':['arn:aws:s3:::~vault/*']}]},
             'grouped':{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Action':['s3:*'],'Resource':['arn:aws:s3:::*'],'Condition':{'StringEquals':{'aws:groups':['a']}}}]},
             'photos':{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':['s3:*'],'Resource':['arn:aws:s3:::~photos/*']},
                {'Effect':'Deny','Action':['s3:DeleteObject'],'Resource':['arn:aws:s3:::~photos/*']}]},
             'odd':{'Version':'2012-10-17','Statement':[{'Effect':'Deny','Action':['s3:*'],'Resource':['arn:aws:s3:::*'],'Condition':{'Roughly':{'a':['b']}}}]}}""",
            "iam-assets/users.json", """
            {'~app':{'secretKey':'the-secret','status':'enabled'},'~old':{'secretKey':'the-secret','status':'disabled'},
             '~keeper':{'secretKey':'the-secret','status':'enabled'},'~reader':{'secretKey':'the-secret','status':'enabled'},'~fenced':{'secretKey':'the-secret','status':'enabled'}}""",
            "iam-assets/groups.json", """
            {'team':{'version':1,'status':'enabled','members':['~app','~old','~fenced']},'paused':{'version':1,'status':'disabled','members':['~reader']}}""",
            "iam-assets/user_mappings.json",
                    "{'~keeper':{'version':0,'policy':'photos'},'~reader':{'version':0,'policy':'readonly,gone'},'~fenced':{'version':0,'policy':'odd'}}",
            "iam-assets/group_mappings.json",
                    "{'team':{'version':0,'policy':'readwrite'},'paused':{'version':0,'policy':'readwrite'}}",
            "iam-assets/stsuser_mappings.json", "{'uid=lea,dc=example':{'version':0,'policy':'readwrite'}}",
            "iam-assets/svcaccts.json", """
            {'~plain':{'parent':'~app','secretKey':'the-secret','sessionPolicy':null,'status':'on','expiration':'1970-01-01T00:00:00Z'},
             '~read':{'parent':'~app','secretKey':'the-secret','sessionPolicy':%s,'status':'on','expiration':'2999-01-01T00:00:00Z'},
             '~off':{'parent':'~app','secretKey':'the-secret','sessionPolicy':null,'status':'off'},
             '~ended':{'parent':'~app','secretKey':'the-secret','sessionPolicy':null,'status':'on','expiration':'2020-01-01T00:00:00Z'},
             '~of-root':{'parent':'minioadmin','secretKey':'the-secret','sessionPolicy':null,'status':'on'}}""".formatted(READ));

    private static final Map<String, String> BUCKETS = Map.of(
            "~photos/policy.json",
                    READ.replace("'Action'", "'Principal':{'AWS':['*']},'Action'")
                            .replace("photos/*", "photos/public*"),
            "~photos/versioning.xml",
                    "<VersioningConfiguration><Status>Enabled</Status><ExcludedPrefixes><Prefix>tmp/</Prefix></ExcludedPrefixes></VersioningConfiguration>",
            "~photos/lifecycle.xml", """
            <LifecycleConfiguration><Rule><ID>logs</ID><Status>Enabled</Status><Filter><Prefix>logs/</Prefix></Filter><Expiration><Days>30</Days></Expiration></Rule>
            <Rule><ID>cold</ID><Status>Enabled</Status><Filter><Prefix></Prefix></Filter><Transition><Days>9</Days><StorageClass>COLD</StorageClass></Transition></Rule>
            <Rule><ID>five</ID><Status>Enabled</Status><Prefix>v/</Prefix><NoncurrentVersionExpiration><NewerNoncurrentVersions>5</NewerNoncurrentVersions></NoncurrentVersionExpiration></Rule>
            <Rule><ID>odd</ID><Status>Enabled</Status><Expiration><Date>2030-01-01T12:00:00Z</Date></Expiration></Rule>
            <ExpiryUpdatedAt>2025-01-20T00:00:00Z</ExpiryUpdatedAt></LifecycleConfiguration>""",
            "~photos/tagging.xml", "<Tagging><TagSet><Tag><Key>team</Key><Value>a</Value></Tag></TagSet></Tagging>",
            "~photos/quota.json", "{'quota':1000,'size':0,'quotatype':'hard'}",
            "~vault/quota.json", "{'quota':0,'size':0}",
            "~vault/bucket-targets.json", "<BucketTargets></BucketTargets>",
            "~vault/notification.xml",
                    "<NotificationConfiguration xmlns='http://s3.amazonaws.com/doc/2006-03-01/'></NotificationConfiguration>",
            "~vault/versioning.xml", "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>",
            "~vault/object-lock.xml",
                    "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>");

    private final Store root;
    private final String prefix;
    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    private String s3;

    @TempDir
    private Path directory;

    MinioImportIT(Store root) {
        this.root = root;
        this.s3 = root.endpoint().toString();
        this.prefix = root.freshName() + "-";
    }

    @Test
    void applicationsKeepTheirKeysAndRightsAndTheRestIsReported() throws IOException {
        try (Store account = root.newAccount()) {
            String identities = zip("iam.zip", IDENTITIES);
            String buckets = zip("buckets.zip", BUCKETS);
            try (ServerSocket relay = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                Thread.startVirtualThread(() -> relayUntil(relay, "set-user-status"));
                s3 = "http://127.0.0.1:" + relay.getLocalPort();
                assertThat(run(account, buckets, identities)).isEqualTo(2);
                assertThat(err.toString()).contains("can be run again");
                assertThat(status("app", "PUT", "photos/k")).isEqualTo(403);
                assertThat(status("plain", "PUT", "photos/k")).isEqualTo(403);
            }
            s3 = root.endpoint().toString();
            assertThat(run(account, identities, buckets)).as(err.toString()).isEqualTo(1);
            assertThat(notTaken())
                    .containsExactlyInAnyOrder(
                            "~photos/versioning.xml",
                            "~photos/lifecycle.xml",
                            "~photos/lifecycle.xml",
                            "grouped",
                            "odd",
                            "odd to user ~fenced",
                            "~fenced",
                            "gone to user ~reader",
                            "readwrite to user uid=lea,dc=example",
                            "~ended",
                            "~of-root");
            assertThat(out.toString())
                    .contains("readonly-minio", "abort-stale-uploads")
                    .doesNotContain("the-secret");
            assertThat(status("of-root", "GET", "photos/k")).isEqualTo(403);
            checkRights();

            assertThat(quota("photos")).contains("1000");
            assertThat(account.request("PUT", "/" + prefix + "photos/large")
                            .body("x".repeat(1001))
                            .send()
                            .element("Code"))
                    .isEqualTo("QuotaExceeded");
            assertThat(quota("vault")).isEmpty();
            account.admin("PUT", "/v1/buckets/" + prefix + "vault/quota")
                    .body("{\"bytes\":7777}")
                    .send();

            List<String> first = notTaken();
            run(account, identities, buckets, "--minio-root", "minioadmin");
            assertThat(notTaken())
                    .containsExactlyElementsOf(first.stream()
                            .filter(name -> !name.equals("~of-root"))
                            .toList());
            assertThat(status("of-root", "GET", "photos/k")).isEqualTo(200);
            assertThat(quota("vault")).contains("7777");
            checkRights();

            assertThat(account.request("GET", "/" + prefix + "photos?lifecycle")
                            .send()
                            .elements("ID"))
                    .containsExactly("logs", "five", "abort-stale-uploads");
            assertThat(account.request("GET", "/" + prefix + "vault?lifecycle")
                            .send()
                            .elements("DaysAfterInitiation"))
                    .containsExactly("1");
            assertThat(account.request("GET", "/" + prefix + "photos?versioning")
                            .send()
                            .element("Status"))
                    .isEqualTo("Enabled");
            assertThat(account.request("GET", "/" + prefix + "photos?tagging")
                            .send()
                            .element("Key"))
                    .isEqualTo("team");
            assertThat(account.request("GET", "/" + prefix + "photos?policy")
                            .send()
                            .text())
                    .contains("photos/public*");
            assertThat(account.request("GET", "/" + prefix + "vault?object-lock")
                            .send()
                            .element("ObjectLockEnabled"))
                    .isEqualTo("Enabled");
            assertThat(root.admin("GET", "/v1/keys?account=" + account.accountId())
                            .send()
                            .text())
                    .contains(account.accessKey())
                    .doesNotContain("import");
        }
        // Another account can take neither the keys nor the buckets.
        try (Store second = root.newAccount()) {
            run(second, zip("iam.zip", IDENTITIES), zip("buckets.zip", BUCKETS), "--minio-root", "minioadmin");
            assertThat(notTaken()).contains("~app", "~plain", "~of-root", "~photos", "~vault");
            checkRights();
        }
    }

    /** Passes one connection on to the store, and hangs up for good at the first request that has this text. */
    private void relayUntil(ServerSocket relay, String text) {
        try (relay;
                Socket client = relay.accept();
                Socket store =
                        new Socket(root.endpoint().getHost(), root.endpoint().getPort())) {
            Thread.startVirtualThread(() -> {
                try {
                    store.getInputStream().transferTo(client.getOutputStream());
                } catch (IOException e) {
                    // The relay has hung up.
                }
            });
            store.setTcpNoDelay(true);
            InputStream in = client.getInputStream();
            byte[] bytes = new byte[1 << 16];
            for (int count = in.read(bytes);
                    count > 0 && !new String(bytes, 0, count, UTF_8).contains(text);
                    count = in.read(bytes)) {
                store.getOutputStream().write(bytes, 0, count);
            }
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private void checkRights() {
        assertThat(status("keeper", "GET", "photos")).isEqualTo(200);
        assertThat(status("keeper", "DELETE", "photos/k?versionId=null")).isEqualTo(403);
        try (Store keeper = new Store(root.endpoint(), root.adminEndpoint(), prefix + "keeper", "the-secret")) {
            RawResponse listed = keeper.request("GET", "/?max-buckets=1").send();
            assertThat(listed.elements("Name")).containsExactly(prefix + "photos");
            assertThat(listed.elements("ContinuationToken")).isEmpty();
        }
        assertThat(status("app", "PUT", "photos/public")).isEqualTo(200);
        assertThat(status("reader", "GET", "photos/public")).isEqualTo(403);
        assertThat(root.request("GET", "/" + prefix + "photos/public")
                        .anonymous()
                        .send()
                        .status())
                .isEqualTo(200);
        assertThat(status("app", "PUT", "photos/k")).isEqualTo(200);
        assertThat(status("plain", "PUT", "photos/k")).isEqualTo(200);
        assertThat(status("read", "GET", "photos/k")).isEqualTo(200);
        assertThat(status("read", "PUT", "photos/k")).isEqualTo(403);
        assertThat(status("app", "PUT", "vault/k")).isEqualTo(200);
        assertThat(status("reader", "GET", "vault/k")).isEqualTo(200);
        for (String key : List.of("reader", "old", "fenced", "off", "ended")) {
            assertThat(status(key, "GET", "photos/k")).as(key).isEqualTo(403);
        }
    }

    @Test
    void namesakesStopTheImportBeforeItsFirstChange() throws IOException {
        try (Store account = root.newAccount()) {
            for (String call : List.of(
                    "POST accounts/-/users {'name':'~app'}",
                    "POST accounts/-/users {'name':'~keeper'}",
                    "POST keys {'account':'-','user':'~keeper'}",
                    "POST accounts/-/users {'name':'~old'}",
                    "POST keys {'account':'-','user':'~old'}",
                    "POST accounts/-/policies {'name':'photos','document':" + READ + "}",
                    "PUT accounts/-/users/~old/policies/photos ",
                    "POST accounts/-/users/~old/disable ",
                    "POST accounts/-/groups {'name':'team'}",
                    "PUT accounts/-/groups/team/policies/AmazonS3FullAccess ",
                    "POST accounts/-/groups {'name':'paused'}")) {
                String[] parts = call.replace("~", prefix).replace('\'', '"').split(" ", 3);
                RawResponse answer = account.admin(parts[0], "/v1/" + parts[1])
                        .body(parts[2])
                        .send();
                assertThat(answer.status()).as("%s: %s", call, answer.text()).isIn(200, 204);
            }

            assertThat(run(account, zip("buckets.zip", BUCKETS), zip("iam.zip", IDENTITIES)))
                    .isEqualTo(2);

            assertThat(err.toString().replace(prefix, "~"))
                    .contains(": the user ~app, the user ~keeper, the user ~old, the group team, the policy photos. ");
            assertThat(account.s3().listBuckets().buckets()).isEmpty();
            assertThat(account.admin("GET", "/v1/accounts/-/users").send().text())
                    .doesNotContain("reader");
        }
    }

    @Test
    void aFileThatIsNoWholeExportChangesNothing() throws IOException {
        try (Store account = root.newAccount()) {
            String good = zip("buckets.zip", BUCKETS);
            byte[] whole = Files.readAllBytes(Path.of(zip("iam.zip", IDENTITIES)));
            Map<String, String> bad = Map.of(
                    Files.write(directory.resolve("cut.zip"), Arrays.copyOf(whole, whole.length / 2))
                                    .toString(),
                            "incomplete",
                    zip("broken.zip", Map.of("iam-assets/users.json", "{'a':{'secretKey':the-secret")),
                            "not a JSON object",
                    zip("foreign.zip", Map.of("../policy.json", "{}")), "neither users nor bucket settings",
                    zip("large.zip", Map.of("a/policy.json", " ".repeat(33 << 20))), "more than 32 MiB");
            bad.forEach((file, reason) -> {
                assertThat(run(account, good, file)).isEqualTo(2);
                assertThat(err.toString()).contains(reason).doesNotContain("the-secret");
            });
            assertThat(account.s3().listBuckets().buckets()).isEmpty();
        }
    }

    private int status(String key, String method, String path) {
        try (Store holder = new Store(root.endpoint(), root.adminEndpoint(), prefix + key, "the-secret")) {
            return holder.request(method, "/" + prefix + path)
                    .body(method.equals("PUT") ? "x" : "")
                    .send()
                    .status();
        }
    }

    private String quota(String bucket) {
        return root.admin("GET", "/v1/buckets/" + prefix + bucket + "/quota")
                .send()
                .text();
    }

    private List<String> notTaken() {
        return JsonMapper.shared().readTree(out.toString()).path("notTaken").findValuesAsString("name").stream()
                .map(name -> name.replace(prefix, "~"))
                .toList();
    }

    /** Returns 2 for a failure. */
    private int run(Store account, String... arguments) {
        out.getBuffer().setLength(0);
        err.getBuffer().setLength(0);
        List<String> all = new ArrayList<>(List.of(
                "--admin=" + root.adminEndpoint(),
                "--access-key=" + root.accessKey(),
                "--secret-key=" + root.secretKey(),
                "--json",
                "import",
                "minio",
                "--s3=" + s3,
                "--account=" + account.accountId()));
        all.addAll(List.of(arguments));
        return new AdminCommand()
                .commandLine("import")
                .setOut(new PrintWriter(out))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    err.write(String.valueOf(failure.getMessage()));
                    return 2;
                })
                .execute(all.toArray(String[]::new));
    }

    private String zip(String name, Map<String, String> entries) throws IOException {
        Path file = directory.resolve(name);
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            for (Map.Entry<String, String> entry : entries.entrySet()) {
                zip.putNextEntry(new ZipEntry(entry.getKey().replace("~", prefix)));
                zip.write(
                        entry.getValue().replace("~", prefix).replace('\'', '"').getBytes(UTF_8));
            }
        }
        return file.toString();
    }
}
