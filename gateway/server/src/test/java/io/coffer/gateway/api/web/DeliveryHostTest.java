package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.job.Scheduler;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Header;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class DeliveryHostTest extends DeliveryFixture {
    private static final String ONE = "/a/one.txt";

    @Test
    void thePolicyDecidesWhoGetsAFile() {
        says(get(ONE), 403, "delivery.policy is off");
        policy("Public");
        has(get(ONE), 200, "0123456789");
        policy("signed");
        says(get(ONE), 403, "needs a signed link");
        String link = link("'key':'a/one.txt'");
        has(get(link), 200, "0123456789");
        policy("off");
        says(get(link), 403, "delivery.policy is off");
        says(admin(lab, "PUT buckets/media/policy/open"), 400, "public, signed or off");
    }

    @Test
    void everySwitchThatClosesTheHostIsNamed() {
        policy("public");
        set("buckets/media", "s3.access-mode", "cdn-origin");
        has(get(ONE), 200, "0123456789");

        set("buckets/media", "s3.transport", "https-only");
        says(get(ONE), 403, "s3.transport");
        tls = "1.3";
        has(get(ONE), 200, "0123456789");

        set("buckets/media", "s3.access-mode", "write-only");
        says(get(ONE), 403, "s3.access-mode");
        set("accounts/lab", "features.delivery", "false");
        says(get(ONE), 403, "features.delivery");
        says(admin(lab, "PUT buckets/media/policy/signed"), 501, "features.delivery");
    }

    @Test
    void theBlockOfTheAccountMakesPublicActAsSigned() {
        policy("public");
        asRoot("PUT accounts/lab/public-access-block {'restrictPublicBuckets':true}");
        aSecondPasses();

        says(get(ONE), 403, "public-access block");
        has(get(link("'key':'a/one.txt'")), 200, "0123456789");
        assertThat(call("GET buckets/media/delivery").get("effectivePolicy").asString())
                .isEqualTo("signed");
    }

    @Test
    void theBlockOfTheBucketCountsUnlessEveryBucketIsGivenOne() throws Exception {
        policy("public");
        configure(
                "publicAccessBlock",
                "<PublicAccessBlockConfiguration><BlockPublicPolicy>true</BlockPublicPolicy></PublicAccessBlockConfiguration>");
        says(get(ONE), 403, "block of the bucket makes");

        tls = "1.3";
        asRoot("PATCH buckets/media/profile {'profile':'kontenum'}");
        aSecondPasses();
        says(get(ONE), 403, "block of the bucket makes");
        asRoot("PATCH accounts/lab/profile {'profile':'kontenum'}");
        asRoot("PATCH buckets/media/profile {'profile':''}");
        aSecondPasses();
        has(get(ONE), 200, "0123456789");
    }

    @Test
    void anOwnerCannotPublishWhereTheOperatorDeniesPublicAccess() {
        tls = "1.3";
        policy("public");
        set("accounts/lab", "s3.public-access", "deny");
        says(get(ONE), 403, "s3.public-access is deny, set by the account");
        has(get(link("'key':'a/one.txt'")), 200, "0123456789");

        call("PATCH buckets/media/profile {'profile':'kontenum'}");
        aSecondPasses();
        says(get(ONE), 403, "s3.public-access is deny, set by the account");

        set("accounts/lab", "s3.public-access", "allow");
        has(get(ONE), 200, "0123456789");
    }

    @Test
    void theDenialOfAProfileClosesTheHostUnlessThatProfilePublishesThere() {
        tls = "1.3";
        policy("public");
        asRoot("PUT profiles/closed {'switches':{'s3.public-access':'deny'}}");
        asRoot("PATCH accounts/lab/profile {'profile':'closed'}");
        aSecondPasses();
        says(get(ONE), 403, "s3.public-access is deny, set by the account's profile closed");

        call("PATCH buckets/media/profile {'profile':'kontenum'}");
        aSecondPasses();
        says(get(ONE), 403, "s3.public-access is deny, set by the account's profile closed");

        asRoot("PUT profiles/origin {'switches':{'s3.public-access':'deny','delivery.policy':'public'}}");
        asRoot("PATCH accounts/lab/profile {'profile':'origin'}");
        aSecondPasses();
        has(get(ONE), 200, "0123456789");
    }

    @Test
    void theWebsiteOfADisabledAccountIsClosed() throws Exception {
        asRoot("PATCH profile {'switches':{'website.hosts':'{bucket}.site.{domain}'}}");
        configure(
                "website",
                "<WebsiteConfiguration><RedirectAllRequestsTo><HostName>localhost</HostName></RedirectAllRequestsTo></WebsiteConfiguration>");
        get(ONE);
        has(visit("GET", "media.site.example.test", "/"), 301, "");

        asRoot("POST accounts/lab/disable");
        aSecondPasses();
        says(visit("GET", "media.site.example.test", "/"), 403, "is disabled");
    }

    @Test
    void aDisabledAccountOrTenantDeliversNothing() {
        policy("public");
        for (String holder : List.of("accounts/lab", "tenants/campus")) {
            has(get(ONE), 200, "0123456789");
            asRoot("POST " + holder + "/disable");
            aSecondPasses();
            says(get(ONE), 403, "is disabled");
            asRoot("POST " + holder + "/enable");
            aSecondPasses();
        }
    }

    @Test
    void nothingIsListedOrWritten() {
        policy("public");
        group.forgetCalls();

        for (String target : List.of("/", "/?list-type=2", "/a/", "/a", "/missing")) {
            says(get(target), 404, "NoSuchKey");
        }
        for (String method : List.of("PUT", "POST", "DELETE", "PATCH")) {
            assertThat(visit(method, HOST, ONE).headers().first("Allow")).isEqualTo("GET, HEAD, OPTIONS");
        }
        has(get(ONE + "?acl&versionId=1&link=theirs"), 200, "0123456789");
        says(visit("GET", "none.cdn.example.test", ONE), 404, "NoSuchBucket");
        says(get("/%ff"), 400, "InvalidURI");
        says(get("/" + "k".repeat(1025)), 400, "KeyTooLong");
        assertThat(group.commands()).isEmpty();
    }

    @Test
    void visitorsGetTheHeadersOfTheWebAndNoneOfS3() {
        policy("public");
        put(
                "50% a+b #1/про.css",
                "p{}",
                "Content-Type",
                "text/css",
                "Content-Language",
                "de",
                "x-amz-meta-secret",
                "1",
                "x-amz-tagging",
                "a=b");
        String url = call("GET buckets/media/delivery/address?key=" + UriEncoding.component("50% a+b #1/про.css"))
                .get("url")
                .asString();
        assertThat(url).isEqualTo("https://" + HOST + "/50%25%20a%2Bb%20%231/%D0%BF%D1%80%D0%BE.css");

        FakeExchange answer = get("/50%25%20a+b%20%231/%d0%bf%d1%80%d0%be.css");

        has(answer, 200, "p{}");
        assertThat(answer.headers())
                .extracting(Header::name)
                .containsExactlyInAnyOrder(
                        "x-amz-request-id",
                        "X-Content-Type-Options",
                        "ETag",
                        "Last-Modified",
                        "Accept-Ranges",
                        "Content-Type",
                        "Content-Language");
        assertThat(observed.getLast().operation()).isEqualTo("Delivery");
        assertThat(observed.getLast().sent()).isEqualTo(3);
        FakeExchange head = visit("HEAD", HOST, ONE);
        has(head, 200, "");
        assertThat(head.announced()).isEqualTo(10);
    }

    @Test
    void theDefaultCacheControlIsForObjectsThatHaveNone() {
        policy("public");
        put("own", "", "Cache-Control", "no-cache");
        set("buckets/media", "delivery.cache-control", "public, max-age=600");

        assertThat(get(ONE).headers().first("Cache-Control")).isEqualTo("public, max-age=600");
        assertThat(get("/own").headers().first("Cache-Control")).isEqualTo("no-cache");
        assertThat(get("/missing").headers().first("Cache-Control")).isEqualTo("no-store");
    }

    @Test
    void conditionsAndRangesAreAnswered() {
        policy("public");
        String etag = Objects.requireNonNull(get(ONE).headers().first("ETag"));
        String modified = Objects.requireNonNull(get(ONE).headers().first("Last-Modified"));

        has(get(ONE, "If-None-Match", "W/" + etag), 304, "");
        has(get(ONE, "If-Modified-Since", modified), 304, "");
        says(get(ONE, "If-Match", "\"other\""), 412, "PreconditionFailed");
        has(get(ONE, "Range", "bytes=2-4"), 206, "234");
        has(get(ONE, "Range", "bytes=-3"), 206, "789");
        has(get(ONE, "Range", "bytes=0-1,4-5"), 200, "0123456789");
        has(get(ONE, "Range", "bytes=8-", "If-Range", etag), 206, "89");
        has(get(ONE, "Range", "bytes=80-", "If-Range", "\"other\""), 200, "0123456789");
        assertThat(get(ONE, "Range", "bytes=7-99").headers().first("Content-Range"))
                .isEqualTo("bytes 7-9/10");
        FakeExchange beyond = get(ONE, "Range", "bytes=10-");
        assertThat(beyond.status()).isEqualTo(416);
        assertThat(beyond.headers().first("Content-Range")).isEqualTo("bytes */10");
    }

    @Test
    void theCorsRulesOfTheBucketApplyToReads() throws Exception {
        policy("signed");
        configure(
                "cors",
                "<CORSConfiguration><CORSRule><AllowedOrigin>https://app.test</AllowedOrigin><AllowedMethod>GET</AllowedMethod>"
                        + "<AllowedMethod>PUT</AllowedMethod><AllowedHeader>range</AllowedHeader></CORSRule></CORSConfiguration>");
        String link = link("'key':'a/one.txt'");
        String allowed = "Access-Control-Allow-Origin";

        assertThat(get(link, "Origin", "https://app.test").headers().first(allowed))
                .isEqualTo("https://app.test");
        assertThat(get(ONE, "Origin", "https://app.test").headers().first(allowed))
                .isEqualTo("https://app.test");
        assertThat(get(link, "Origin", "https://else.test").headers().first(allowed))
                .isNull();
        assertThat(get(link).headers().first("Vary")).isEqualTo("Origin");
        has(
                visit(
                        "OPTIONS",
                        HOST,
                        link,
                        "Origin",
                        "https://app.test",
                        "Access-Control-Request-Method",
                        "GET",
                        "Access-Control-Request-Headers",
                        "Range"),
                200,
                "");
        says(
                visit("OPTIONS", HOST, link, "Origin", "https://app.test", "Access-Control-Request-Method", "PUT"),
                403,
                "CORS");
    }

    @Test
    void aChangeIsServedAfterASecondAndAHitAsksNothing() {
        policy("public");
        has(get(ONE), 200, "0123456789");
        group.forgetCalls();
        has(get(ONE), 200, "0123456789");
        assertThat(group.calls()).isEmpty();

        put("a/one.txt", "new");
        aSecondPasses();
        has(get(ONE), 200, "new");
        s3("PUT", "/media/a/one.txt", "er", "x-amz-write-offset-bytes", "3");
        aSecondPasses();
        has(get(ONE), 200, "newer");
        s3("DELETE", "/media/a/one.txt", "");
        aSecondPasses();
        says(get(ONE), 404, "NoSuchKey");
    }

    @Test
    void anObjectThatIsReplacedBeforeItsBytesAreReadIsServedWhole() {
        policy("public");
        has(visit("HEAD", HOST, ONE), 200, "");
        put("a/one.txt", "new");

        has(get(ONE), 200, "new");
    }

    @Test
    void objectsUnderTheKeysOfTheStoreAreServedWhileThoseAreEnabled() throws Exception {
        policy("public");
        String key = asRoot("POST kms/keys {'account':'lab'}").get("keyId").asString();
        put("s3", "store", "x-amz-server-side-encryption", "AES256");
        put(
                "kms",
                "managed",
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                key);
        String[] customer = {
            "x-amz-server-side-encryption-customer-algorithm", "AES256",
            "x-amz-server-side-encryption-customer-key", Base64.getEncoder().encodeToString(new byte[32]),
            "x-amz-server-side-encryption-customer-key-MD5",
                    Base64.getEncoder()
                            .encodeToString(MessageDigest.getInstance("MD5").digest(new byte[32]))
        };
        put("own", "customer", customer);

        has(get("/s3"), 200, "store");
        says(get("/kms"), 403, "does not serve anonymous");
        String link = link("'key':'kms'");
        has(get(link), 200, "managed");
        says(get("/own", customer), 403, "customer's key");
        asRoot("POST kms/keys/" + key + "/disable");
        aSecondPasses();
        says(get(link), 403, "key is disabled");
    }

    @Test
    void theOwnerCannotPublishAnObjectOfAnotherAccountThatItMayNotRead() throws Exception {
        policy("public");
        configure(
                "ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>ObjectWriter</ObjectOwnership></Rule></OwnershipControls>");
        s3("PUT", "/media?acl", "", "x-amz-acl", "public-read-write");
        caller = ROOT;
        put("kept", "theirs");
        put("given", "ours", "x-amz-acl", "bucket-owner-read");

        says(get("/kept"), 403, "another account");
        has(get("/given"), 200, "ours");
    }

    @Test
    void thePagesOfAWebsiteAreServedAsFarAsTheLinkCoversThem() throws Exception {
        policy("public");
        put("a/b c/index.html", "start");
        put("lost.html", "sorry");
        configure(
                "website",
                "<WebsiteConfiguration><IndexDocument><Suffix>index.html</Suffix></IndexDocument><ErrorDocument><Key>lost.html</Key></ErrorDocument></WebsiteConfiguration>");

        has(get("/a/b%20c/"), 200, "start");
        assertThat(get("/a/b%20c?x=1").headers().first("Location")).isEqualTo("b%20c/?x=1");
        has(get("/a/", "Range", "bytes=0-0"), 404, "sorry");

        policy("signed");
        String folder = link("'prefix':'a/'");
        has(get(folder + "b%20c/"), 200, "start");
        says(get(folder + "missing"), 404, "NoSuchKey");
        says(get(link("'key':'a/b c/'")), 404, "NoSuchKey");
        set("accounts/lab", "features.website", "false");
        says(get(folder + "b%20c/"), 404, "NoSuchKey");
    }

    @Test
    void aPurgeEmptiesTheCacheOfAnotherGateway() throws Exception {
        policy("public");
        put("b", "kept");
        has(get(ONE), 200, "0123456789");
        has(get("/b"), 200, "kept");
        long both = other.metrics().value("coffer.cache.memory.bytes");

        Scheduler scheduler = new Scheduler(Ticker.SYSTEM, WallClock.SYSTEM);
        try (AutoCloseable following = other.startJobs(
                scheduler, new NodeId(new UUID(1, 1)), new CrashableFileSystem(), Duration.ofHours(1))) {
            call("POST buckets/media/delivery/purge {'prefix':'a/'}");
            Awaitility.await().until(() -> other.metrics().value("coffer.cache.memory.bytes") == both / 2);
        }
    }

    @Test
    void aPurgeIsPostedToTheHookAndItsFailureIsTold() throws Exception {
        List<String> posted = Collections.synchronizedList(new ArrayList<>());
        HttpServer hook =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0, "/purge", exchange -> {
                    posted.add(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                    exchange.sendResponseHeaders(posted.size() == 1 ? 204 : 500, -1);
                    exchange.close();
                });
        hook.start();
        try {
            String purge = "POST buckets/media/delivery/purge {'prefix':'a/'}";
            call(purge);
            set(
                    "tenants/campus",
                    "delivery.purge-hook",
                    "http://127.0.0.1:" + hook.getAddress().getPort() + "/purge");
            call(purge);
            assertThat(posted)
                    .containsExactly("{\"bucket\":\"media\",\"prefix\":\"a/\",\"address\":\"https://" + HOST + "\"}");
            assertThat(admin(lab, purge).text()).contains("PurgeHookFailed", "status 500");

            set("buckets/media", "delivery.address", "https://files.example.org");
            admin(lab, purge);
            assertThat(posted.getLast()).as("an address that may be another's").contains(HOST);
            asRoot("POST domains {'name':'files.example.org','bucket':'media'}");
            admin(lab, purge);
            assertThat(posted.getLast()).contains("https://files.example.org");
        } finally {
            hook.stop(0);
        }
    }

    @Test
    void addressesAreThoseOfTheConfiguration() {
        assertThat(call("GET buckets/media/delivery").get("address").asString()).isEqualTo("https://" + HOST);
        set("buckets/media", "delivery.address", "http://files.test:8080/{region}/{bucket}/");

        JsonNode address = call("GET buckets/media/delivery/address?key=k");

        assertThat(address.get("url").asString()).isEqualTo("http://files.test:8080/us-east-1/media/k");
        says(
                admin(ROOT, "PATCH buckets/media/profile {'switches':{'delivery.address':'files.test'}}"),
                400,
                "is no address");
    }
}
