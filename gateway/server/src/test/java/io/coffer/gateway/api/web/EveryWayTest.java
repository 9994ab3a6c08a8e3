package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.sftp.SftpSession;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.feature.delivery.link.SigningKey;
import io.coffer.gateway.feature.inventory.TestInventories;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/**
 * Walks the ways to an object's bytes, to its name and to its removal, which the user ann has opened before she loses a right. File shares
 * are S3 clients in a later module, so {@code ShareRightsIT} walks theirs.
 */
final class EveryWayTest extends DeliveryFixture {
    private static final String BYTES = "0123456789";
    private static final String SOURCE = "x-amz-copy-source";
    private static final String BUCKET = "'arn:aws:s3:::media'";
    private static final String ONE = "'arn:aws:s3:::media/a/one.txt'";
    private static final String SEARCH = "/media?coffer-search&prefix=a/";
    private static final String ADMIN_SEARCH = "GET buckets/media/search?prefix=a/";

    private Key ann = ROOT;
    private SftpSession sftp;
    private String before = "";
    private String swiftToken = "";
    private String swiftPath = "";

    @Override
    Layer configured() {
        return new Layer(
                "", Map.of("delivery.hosts", "{bucket}.cdn.{domain}", "website.hosts", "{bucket}.web.{domain}"));
    }

    @BeforeEach
    void signIn() throws RequestException {
        policy("signed");
        put("a/one.txt", BYTES, "x-amz-tagging", "class=secret", "x-amz-meta-note", BYTES);
        ann = user("ann", "{'Effect':'Allow','Action':['s3:*','admin:*'],'Resource':'*'}");
        sftp = SftpSession.logIn(first, ann.id(), ann.secret(), "media");
        asRoot("PUT buckets/media/window {'length':'14d'}");
        now += 2000;
        before = Instant.ofEpochMilli(now).toString();
        now += 2000;
        first.addresses()
                .servesSwiftAt(
                        new HttpServer.Port(new InetSocketAddress(InetAddress.getLoopbackAddress(), 8080), false), "");
        Headers answer = swift("GET", "/auth/v1.0", "", "X-Auth-User", ann.id(), "X-Auth-Key", ann.secret())
                .headers();
        swiftToken = String.valueOf(answer.first("X-Auth-Token"));
        swiftPath = String.valueOf(answer.first("X-Storage-Url")).replace("http://swift.test:8080", "");
        assertThat(bySwift("POST", "/media", "", "X-Container-Meta-Temp-URL-Key", "link-key")
                        .status())
                .isEqualTo(204);
    }

    private Map<String, BooleanSupplier> reads() {
        caller = ann;
        String file = link("'key':'a/one.txt'");
        String folder = link("'prefix':'a/','listing':true");
        JsonNode signer = call("POST buckets/media/delivery/keys");
        String terms = "k" + signer.get("id").asString() + "-e" + (now / 1000 + 600);
        String token = terms + "-"
                + new SigningKey("", signer.get("secret").asString(), 0, "", false).sign(terms, "a/one.txt");
        caller = lab;
        assertThat(bySwift("PUT", "/media/joined", "", "X-Object-Manifest", "media/a/one")
                        .status())
                .isEqualTo(201);
        String upload =
                s3("POST", "/media/parts?uploads", "").text().replaceAll("(?s).*<UploadId>(.*)</UploadId>.*", "$1");

        Map<String, BooleanSupplier> ways = new LinkedHashMap<>();
        ways.put("S3", shows(() -> attempt(ann, "GET", "/media/a/one.txt", "")));
        ways.put("copy", works(() -> attempt(ann, "PUT", "/media/copy", "", SOURCE, "/media/a/one.txt")));
        ways.put(
                "copied part",
                works(() -> attempt(
                        ann, "PUT", "/media/parts?partNumber=1&uploadId=" + upload, "", SOURCE, "/media/a/one.txt")));
        ways.put(
                "compose",
                works(() -> attempt(
                        ann,
                        "PUT",
                        "/media/composed?compose",
                        "<ComposeRequest><Component><Name>a/one.txt</Name></Component></ComposeRequest>")));
        ways.put("rename", () -> rename("a/one.txt", "moved") && rename("moved", "a/one.txt"));
        ways.put("download", shows(() -> admin(ann, "GET buckets/media/object?key=a/one.txt")));
        ways.put("archive", shows(() -> admin(ann, "GET buckets/media/archive?prefix=a/")));
        ways.put("rollback into a copy", works(() -> planRollback(",'into':'restored'")));
        ways.put("link", shows(() -> get(file)));
        ways.put(
                "link at the S3 address",
                shows(() -> visit("GET", "localhost", file.replace("/~link/", "/~link/media/"))));
        ways.put("link to a folder", shows(() -> get(folder + "one.txt")));
        ways.put("archive of a link", shows(() -> get(folder + "?download=zip")));
        ways.put("signed link", shows(() -> get("/a/one.txt?link=" + token)));
        ways.put("Swift", shows(() -> bySwift("GET", "/media/a/one.txt", "")));
        ways.put("Swift's copy", works(() -> bySwift("COPY", "/media/a/one.txt", "", "Destination", "/media/copy")));
        ways.put("Swift's manifest", shows(() -> bySwift("GET", "/media/joined", "")));
        ways.put("temporary URL", shows(() -> byTemporaryUrl("GET")));
        ways.put("SFTP", () -> bySftp(() -> sftp.read("a/one.txt").equals(BYTES)));
        ways.put(
                "SFTP's rename",
                () -> bySftp(() -> {
                    sftp.rename("a/one.txt", "moved");
                    sftp.rename("moved", "a/one.txt");
                    return true;
                }));
        ways.put("metadata in a search", shows(() -> attempt(ann, "GET", SEARCH, "")));
        ways.put("metadata in the console's search", shows(() -> admin(ann, ADMIN_SEARCH)));
        ways.put("search by metadata", names(() -> attempt(ann, "GET", SEARCH + "&metadata=note%3D" + BYTES, "")));
        return ways;
    }

    private Map<String, BooleanSupplier> listings() {
        group.given().bucket("reports", group.bucket("media").owner());
        caller = ann;
        s3("PUT", "/media?inventory&id=all", """
                <InventoryConfiguration><Id>all</Id><IsEnabled>true</IsEnabled>
                <IncludedObjectVersions>Current</IncludedObjectVersions><Schedule><Frequency>Daily</Frequency></Schedule>
                <Destination><S3BucketDestination><Bucket>arn:aws:s3:::reports</Bucket><Format>CSV</Format>
                </S3BucketDestination></Destination></InventoryConfiguration>""");
        String folder = link("'prefix':'a/','listing':true");
        caller = lab;

        Map<String, BooleanSupplier> ways = new LinkedHashMap<>();
        ways.put("S3", names(() -> attempt(ann, "GET", "/media", "")));
        ways.put("Swift", names(() -> bySwift("GET", "/media", "")));
        ways.put("SFTP", () -> bySftp(() -> sftp.list("a").contains("one.txt")));
        ways.put("link to a folder", names(() -> get(folder)));
        ways.put("search", names(() -> attempt(ann, "GET", SEARCH, "")));
        ways.put("console's search", names(() -> admin(ann, ADMIN_SEARCH)));
        ways.put("inventory", this::getsReport);
        return ways;
    }

    private Map<String, BooleanSupplier> removals() {
        String batch = "<Delete><Object><Key>a/one.txt</Key></Object></Delete>";
        Map<String, BooleanSupplier> ways = new LinkedHashMap<>();
        ways.put("S3", removes(() -> attempt(ann, "DELETE", "/media/a/one.txt", "")));
        ways.put(
                "MinIO's purge",
                removes(() -> attempt(ann, "DELETE", "/media/a/one.txt", "", "x-minio-force-delete", "true")));
        ways.put("batch", removes(() -> attempt(ann, "POST", "/media?delete", batch, "Content-MD5", md5(batch))));
        ways.put("rename", removes(() -> rename("a/one.txt", "moved")));
        ways.put("rollback", works(() -> planRollback("")));
        ways.put("Swift", removes(() -> bySwift("DELETE", "/media/a/one.txt", "")));
        ways.put("Swift's bulk deletion", removes(() -> bySwift("POST", "?bulk-delete", "media/a/one.txt")));
        ways.put("temporary URL", removes(() -> byTemporaryUrl("DELETE")));
        ways.put(
                "SFTP",
                removes(() -> bySftp(() -> {
                    sftp.remove("a/one.txt");
                    return true;
                })));
        return ways;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "POST accounts/lab/users/ann/disable",
                "DELETE accounts/lab/users/ann?force=true",
                "DELETE accounts/lab/users/ann/policies/ann",
                "POST keys/%s/disable",
                "POST keys/%s/rotate {'overlap':'0s'}",
                "DELETE keys/%s"
            })
    void nothingOutlivesTheRightsOfItsHolder(String change) {
        Map<String, BooleanSupplier> reads = reads();
        assertThat(open(reads)).isEqualTo(List.copyOf(reads.keySet()));
        Map<String, BooleanSupplier> listings = listings();
        assertThat(open(listings)).isEqualTo(List.copyOf(listings.keySet()));

        asRoot(change.formatted(ann.id()));
        now += 2000;

        assertThat(open(reads)).isEmpty();
        // An inventory belongs to the user and not to a key, and its reports stay in the account.
        assertThat(open(listings)).isEqualTo(change.contains("keys/") ? List.of("inventory") : List.of());
        assertThat(open(removals())).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'Resource':" + ONE,
                "'Resource':'arn:aws:s3:::media/*','Condition':{'StringEquals':{'s3:ExistingObjectTag/class':'secret'}}",
                "'Resource':" + ONE + ",'Condition':{'Bool':{'aws:SecureTransport':'false'}}"
            })
    void aDenialInTheBucketsPolicyBindsEveryReader(String what) throws Exception {
        Map<String, BooleanSupplier> reads = reads();
        policy("public");
        configure(
                "website",
                "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument></WebsiteConfiguration>");
        reads.remove("signed link");
        reads.put("public delivery", shows(() -> get("/a/one.txt")));
        reads.put("website", shows(() -> visit("GET", "media.web.example.test", "/a/one.txt")));
        caller = ROOT;
        String ofOperator = link("'key':'a/one.txt'");
        caller = lab;
        reads.put("operator's link", shows(() -> get(ofOperator)));
        assertThat(open(reads)).isEqualTo(List.copyOf(reads.keySet()));

        deny("s3:GetObject", what);

        assertThat(open(reads)).isEmpty();
        put("free", "free");
        has(get("/free"), 200, "free");
    }

    @Test
    void aDenialInTheBucketsPolicyBindsEveryListing() {
        Map<String, BooleanSupplier> listings = listings();
        assertThat(open(listings)).isEqualTo(List.copyOf(listings.keySet()));

        deny("s3:ListBucket", "'Resource':" + BUCKET);

        assertThat(open(listings)).isEmpty();
    }

    @Test
    void aDenialInTheBucketsPolicyBindsEveryRemoval() {
        Map<String, BooleanSupplier> removals = removals();
        assertThat(open(removals)).isEqualTo(List.copyOf(removals.keySet()));

        deny("s3:DeleteObject", "'Resource':" + ONE);

        assertThat(open(removals)).isEmpty();
    }

    @Test
    void aForcedDeletionPassesNoDenialUntilTheCustomerIsSuspended() {
        Map<String, BooleanSupplier> ways = Map.of(
                "force_delete", works(() -> attempt(ann, "DELETE", "/media?force_delete=true", "")),
                "MinIO's header", works(() -> attempt(ann, "DELETE", "/media", "", "x-minio-force-delete", "true")),
                "operator", works(() -> admin(ROOT, "DELETE buckets/media?force=true")));
        Map.of(
                        "s3:DeleteObject", "'Resource':" + ONE,
                        "s3:DeleteObjectVersion", "'Resource':'arn:aws:s3:::media/*'",
                        "s3:DeleteBucket", "'Resource':" + BUCKET)
                .forEach((action, what) -> {
                    deny(action, what);
                    assertThat(open(ways)).as(action).isEmpty();
                    says(admin(ROOT, "DELETE buckets/media?force=true"), 403, "A policy denies deleting");
                });

        asRoot("POST accounts/lab/disable");
        now += 2000;
        assertThat(open(ways)).containsExactly("operator");
    }

    @Test
    void aViewIsOpenOnlyToThoseWhoMayReadThePast() {
        s3("DELETE", "/media/a/one.txt", "");
        asRoot("POST buckets/media/views {'name':'past','at':'%s'}".formatted(before));
        String reading =
                "{'Effect':'Allow','Action':['s3:GetObject','s3:ListBucket','s3:ListAllMyBuckets'%s],'Resource':'*'}";
        Key reader = user("reader", reading.formatted(""));
        String onlyView = "'purpose':'restic','buckets':['past']";
        Map<String, Key> keys = new LinkedHashMap<>();
        keys.put("owner", lab);
        keys.put("historian", user("historian", reading.formatted(",'s3:GetObjectVersion','s3:ListBucketVersions'")));
        keys.put("manager", user("manager", reading.formatted(",'admin:CreateBucketView'")));
        keys.put("key for the view", key("'account':'lab'," + onlyView));
        keys.put("reader", reader);
        keys.put("reader's key for the view", key("'account':'lab','user':'reader'," + onlyView));
        keys.put("key for the bucket", key("'account':'lab','purpose':'restic','buckets':['media']"));
        keys.put("stranger", ROOT);
        s3("DELETE", "/media?publicAccessBlock", "");
        setPolicy(
                "'Effect':'Allow','Action':['s3:Get*','s3:List*'],'Resource':[" + BUCKET + ",'arn:aws:s3:::media/*']");
        policy("public");

        List<String> allowed = List.of("owner", "historian", "manager", "key for the view");
        keys.forEach((name, key) -> {
            int status = allowed.contains(name) ? 200 : 403;
            assertThat(attempt(key, "GET", "/past/a/one.txt", "").status())
                    .as(name)
                    .isEqualTo(status);
            assertThat(attempt(key, "GET", "/past", "").status()).as(name).isEqualTo(status);
        });
        assertThat(attempt(keys.get("historian"), "GET", "/", "").text()).contains("<Name>past<");
        assertThat(attempt(reader, "GET", "/", "").text())
                .contains("<Name>media<")
                .doesNotContain("past");
        assertThat(bySwift("GET", "", "").text()).isEqualTo("media\npast\n");
        swiftToken =
                String.valueOf(swift("GET", "/auth/v1.0", "", "X-Auth-User", reader.id(), "X-Auth-Key", reader.secret())
                        .headers()
                        .first("X-Auth-Token"));
        assertThat(bySwift("GET", "", "").text()).isEqualTo("media\n");
        assertThat(open(Map.of(
                        "download", shows(() -> admin(reader, "GET buckets/past/object?key=a/one.txt")),
                        "archive", shows(() -> admin(reader, "GET buckets/past/archive?prefix=a/")),
                        "Swift", shows(() -> bySwift("GET", "/past/a/one.txt", "")),
                        "anonymous S3", shows(() -> visit("GET", "localhost", "/past/a/one.txt")),
                        "anonymous Swift", shows(() -> swift("GET", swiftPath + "/past/a/one.txt", "")),
                        "delivery", shows(() -> visit("GET", "past.cdn.example.test", "/a/one.txt")),
                        "website", shows(() -> visit("GET", "past.web.example.test", "/a/one.txt")))))
                .isEmpty();
    }

    private static List<String> open(Map<String, BooleanSupplier> ways) {
        return ways.entrySet().stream()
                .filter(way -> way.getValue().getAsBoolean())
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Archives store their files without compression, so the bytes show in them too. */
    private static BooleanSupplier shows(Supplier<FakeExchange> request) {
        return () -> request.get().text().contains(BYTES);
    }

    private static BooleanSupplier names(Supplier<FakeExchange> request) {
        return () -> request.get().text().contains("one.txt");
    }

    private static boolean bySftp(Callable<Boolean> operation) {
        try {
            return operation.call();
        } catch (FileException e) {
            return false;
        } catch (Exception e) {
            throw new AssertionError(e);
        }
    }

    private boolean getsReport() {
        String earlier = s3("GET", "/reports", "").text();
        now += 2000;
        try {
            TestInventories.report(first, group.bucket("media"), "all");
        } catch (RequestException e) {
            throw new AssertionError(e);
        }
        return !s3("GET", "/reports", "").text().equals(earlier);
    }

    private static BooleanSupplier works(Supplier<FakeExchange> request) {
        return () -> request.get().status() < 300;
    }

    private BooleanSupplier removes(Runnable request) {
        return () -> {
            put("a/one.txt", BYTES);
            request.run();
            return attempt(lab, "HEAD", "/media/a/one.txt", "").status() == 404;
        };
    }

    private FakeExchange planRollback(String members) {
        return admin(ann, "POST buckets/media/rollback/plan {'to':'" + before + "'" + members + "}");
    }

    private boolean rename(String from, String to) {
        return attempt(ann, "PUT", "/media/" + to + "?renameObject", "", "x-amz-rename-source", from)
                        .status()
                == 200;
    }

    private void deny(String action, String what) {
        setPolicy("'Effect':'Deny','Action':'" + action + "'," + what);
    }

    private void setPolicy(String statement) {
        s3(
                "PUT",
                "/media?policy",
                ("{'Version':'2012-10-17','Statement':{'Principal':'*'," + statement + "}}").replace('\'', '"'));
        now += 2000;
    }

    private FakeExchange byTemporaryUrl(String method) {
        String path = swiftPath + "/media/a/one.txt";
        long expires = now / 1000 + 60;
        byte[] signature = Hmacs.sign(
                Hmacs.SHA_256,
                "link-key".getBytes(StandardCharsets.UTF_8),
                (method + "\n" + expires + "\n" + path).getBytes(StandardCharsets.UTF_8));
        return swift(
                method,
                path + "?temp_url_sig=" + HexFormat.of().formatHex(signature) + "&temp_url_expires=" + expires,
                "");
    }

    private FakeExchange bySwift(String method, String target, String body, String... headers) {
        return swift(
                method,
                swiftPath + target,
                body,
                Stream.concat(Stream.of("X-Auth-Token", swiftToken), Stream.of(headers))
                        .toArray(String[]::new));
    }

    private FakeExchange swift(String method, String target, String body, String... headers) {
        Headers all = new Headers.Builder()
                .add("Host", "swift.test")
                .addAll(Headers.of(headers))
                .build();
        FakeExchange exchange = new FakeExchange(method, target, all, body.getBytes(StandardCharsets.UTF_8));
        first.swift().handle(exchange);
        return exchange;
    }
}
