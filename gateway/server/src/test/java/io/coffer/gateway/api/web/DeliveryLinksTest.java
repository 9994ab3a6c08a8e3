package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.feature.delivery.link.SigningKey;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class DeliveryLinksTest extends DeliveryFixture {
    private static final String LINKS = "buckets/media/delivery/links";
    private static final String READ_ALL = "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}";

    @BeforeEach
    void openToLinks() {
        policy("signed");
        put("a/sub/two.txt", "two");
        put("ab/three.txt", "three");
    }

    @Test
    void aLinkEndsWhenItSaysAndNoLaterThanItsKey() {
        JsonNode brief = JsonMapper.shared()
                .readTree(admin(key("'account':'lab','expires':'1h'"), "POST " + LINKS + " {'key':'a/one.txt'}")
                        .text());
        assertThat(Instant.parse(brief.get("expires").asString()))
                .isBefore(Instant.ofEpochMilli(now).plus(Duration.ofMinutes(61)));
        String link = link("'key':'a/one.txt','expires':'730d'");
        now += Duration.ofDays(730).toMillis() - 1;
        has(get(link + "?utm_source=mail", "Via", "a proxy"), 200, "0123456789");
        now += 1;
        says(get(link), 403, "The link ended");
    }

    @Test
    void theMakerIsToldOfAKeyThatNoObjectHas() {
        String link = "POST buckets/media/delivery/links {'key':'%s'}";

        assertThat(call(link.formatted("a")).get("note").asString()).contains("end it with a slash");
        assertThat(call(link.formatted("a/one.txt")).get("note").asString()).isEmpty();
    }

    @Test
    void aLinkToAFolderOpensNothingBesideIt() {
        String folder = link("'prefix':'a'");
        String token = folder.substring(0, folder.length() - "a/".length());

        has(get(folder + "one.txt"), 200, "0123456789");
        has(get(folder.replace("~", "%7E") + "sub/two.txt"), 200, "two");
        says(get(folder), 404, "NoSuchKey");
        says(get(token + "ab/three.txt"), 403, "does not cover");
        says(get(token + "a%252f../ab/three.txt"), 403, "does not cover");
        for (String way : List.of("../", "%2e%2E/", "..%2f", "sub/../../", "./")) {
            says(get(folder + way + "ab/three.txt"), 400, "InvalidURI");
        }
        says(get(link("'key':'a/one'") + ".txt"), 403, "does not cover");
        has(get(link("'prefix':'/'") + "ab/three.txt"), 200, "three");
    }

    @Test
    void linksAreListedWithoutTheirSecretsAndRevoked() {
        String link = link("'key':'a/one.txt'");
        String secret = link.substring(link.indexOf('-') + 1, link.indexOf("/a/"));
        String kept = link("'prefix':'ab/'");
        has(get(link), 200, "0123456789");
        says(get(link.replace(secret, "0".repeat(32))), 403, "unknown");

        JsonNode page = call("GET " + LINKS + "?limit=1");
        assertThat(call("GET " + LINKS + "?limit=1&after=" + page.get("next").asString())
                        .get("items"))
                .hasSize(1);
        assertThat(call("GET " + LINKS).toString() + audited).doesNotContain(secret);
        Bucket bucket = group.bucket("media");
        ByteBuffer stored = group.ask(new BucketQuery.GetBucketDocument(bucket.id(), DocumentKind.DELIVERY))
                .content();
        assertThat(StandardCharsets.ISO_8859_1.decode(stored).toString()).doesNotContain(secret);

        call("DELETE " + LINKS + "/" + link.substring("/~link/l".length(), link.indexOf('-')));
        aSecondPasses();
        says(get(link), 403, "revoked");
        has(get(kept + "three.txt"), 200, "three");
        says(admin(lab, "DELETE " + LINKS + "/0000000000000000"), 404, "NoSuchLink");
    }

    @Test
    void aLinkMayBeForSomeAddresses() {
        String link = link("'key':'a/one.txt','address':'127.1.0.0/16'");

        says(get(link, "X-Forwarded-For", "127.1.0.1"), 403, "not valid from the address 127.0.0.1");
        visitor = "127.1.2.3";
        has(get(link), 200, "0123456789");
    }

    @Test
    void aPasswordGuardsEveryWayIn() {
        String folder = link("'prefix':'a/','password':'paß:wörter'");
        String token = folder.split("/", -1)[2];

        for (FakeExchange asked : List.of(
                get(folder + "one.txt"),
                get(folder + "missing"),
                get("/a/one.txt?link=" + token),
                visit("HEAD", HOST, folder + "one.txt"),
                get(folder + "one.txt", "If-None-Match", "*"),
                get(folder + "one.txt", "Authorization", "Basic !"))) {
            assertThat(asked.status()).isEqualTo(401);
            assertThat(asked.headers().first("WWW-Authenticate")).startsWith("Basic realm=");
        }
        says(with(folder, "another one"), 401, "wrong");
        assertThat(audited.getLast().target()).isEqualTo("/media/a/one.txt");
        assertThat(audited.getLast().why()).isEqualTo("a wrong password for the link " + token.substring(1, 17));
        has(with(folder, "paß:wörter"), 200, "0123456789");
    }

    @Test
    void wrongTriesAreLimitedWithoutLockingOutWhoKnowsThePassword() {
        String folder = link("'prefix':'a/','password':'the right one'");
        has(with(folder, "the right one"), 200, "0123456789");

        for (int address = 1; address <= 10; address++) {
            visitor = "127.0.1." + address;
            for (int i = 0; i < 10; i++) {
                says(with(folder, "guess " + i), 401, "wrong");
            }
            says(with(folder, "the right one"), 429, "TooManyTries");
        }
        visitor = "127.0.2.1";
        says(with(folder, "the right one"), 429, "TooManyTries");
        visitor = "127.0.0.1";
        has(with(folder, "the right one"), 200, "0123456789");
        now += Duration.ofMinutes(5).toMillis();
        visitor = "127.0.1.1";
        has(with(folder, "the right one"), 200, "0123456789");
    }

    private FakeExchange with(String folder, String password) {
        return get(
                folder + "one.txt",
                "Authorization",
                "Basic "
                        + Base64.getEncoder().encodeToString(("anybody:" + password).getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void noCacheMayKeepAnAnswerPastTheEndOfItsLink() {
        put(
                "a/long",
                "",
                "Cache-Control",
                "public, Max-Age=60, s-maxage=31536000, stale-while-revalidate=999, immutable",
                "Expires",
                "Tue, 01 Jan 2999 00:00:00 GMT");

        Headers own = get(link("'key':'a/long','expires':'30s'")).headers();
        Headers shared =
                get(link("'key':'a/long','expires':'1h','shared':true")).headers();

        assertThat(own.first("Cache-Control")).isEqualTo("private, max-age=30, must-revalidate");
        assertThat(shared.first("Cache-Control")).isEqualTo("public, max-age=60, s-maxage=3600, must-revalidate");
        assertThat(shared.first("Expires")).isNull();
    }

    @Test
    void anApplicationSignsWithAKeyUntilThatIsDeleted() {
        JsonNode old = call("POST buckets/media/delivery/keys");
        JsonNode next = call("POST buckets/media/delivery/keys");
        String end = "-e" + (now / 1000 + 60);
        String object = token(old, end, "a/one.txt");
        String folder = token(next, end + "-d1", "a/");

        has(get("/a/one.txt?x=1&link=" + object), 200, "0123456789");
        has(get("/~link/" + folder + "/a/sub/two.txt"), 200, "two");
        has(get("/a/one.txt?link=" + token(next, end + "-d0-a127.0.0.0_8-s", "")), 200, "0123456789");
        says(get("/a/one.txt?link=" + token(next, end + "-a127.0.0.2", "a/one.txt")), 403, "not valid from");
        says(get("/a/sub/two.txt?link=" + object), 403, "signature");
        says(get("/ab/three.txt?link=" + folder), 403, "signature");
        says(get("/ab/three.txt?link=" + folder.replace("-d1", "-d0")), 403, "signature");
        says(get("/ab/three.txt?link=" + token(next, end + "-d1", "a")), 403, "signature");
        says(get("/a/one.txt?link=" + object.replace(end, "-e99999999999")), 403, "signature");
        says(get("/a/one.txt?link=" + object.substring(0, 30)), 403, "malformed");
        assertThat(call("GET buckets/media/delivery/keys").toString())
                .contains(old.get("id").asString())
                .doesNotContain(old.get("secret").asString());

        call("DELETE buckets/media/delivery/keys/" + old.get("id").asString());
        aSecondPasses();
        says(get("/a/one.txt?link=" + object), 403, "revoked");
        has(get("/a/one.txt?link=" + folder), 200, "0123456789");
        now += 60_000;
        says(get("/a/one.txt?link=" + folder), 403, "The link ended");
    }

    private static String token(JsonNode key, String rest, String path) {
        String terms = "k" + key.get("id").asString() + rest;
        return terms + "-" + new SigningKey("", key.get("secret").asString(), 0, "", false).sign(terms, path);
    }

    @Test
    void theMakerOfALinkMustBeAllowedToReadAllThatItCovers() {
        Map<String, String> refused = Map.of(
                "narrow",
                "{'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::media/a/*.txt'}",
                "short",
                "{'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::media/a/?'}",
                "denied",
                READ_ALL + ",{'Effect':'Deny','Action':'s3:Get*','Resource':'arn:aws:s3:::media/a/sub/*'}",
                "ending",
                READ_ALL + ",{'Effect':'Deny','Action':'s3:*','Resource':'arn:aws:s3:::m*a/*.key'}",
                "excepted",
                "{'Effect':'Allow','Action':'s3:GetObject','NotResource':'arn:aws:s3:::media/a/${aws:username}'}",
                "tagged",
                READ_ALL
                        + ",{'Effect':'Deny','Action':'s3:GetObject','Resource':'*','Condition':{'StringEquals':{'s3:ExistingObjectTag/x':'y'}}}");
        refused.forEach((name, statements) -> says(
                admin(user(name, statements), "POST " + LINKS + " {'prefix':'a/'}"), 403, "every key in the folder"));

        caller = user(
                "a",
                "{'Effect':'Allow','Action':'s3:GetObject','Resource':'arn:aws:s3:::media/${aws:username}/*'},{'Effect':'Deny','Action':'*','Resource':'arn:aws:s3:::media/ab/*'}");
        has(get(link("'prefix':'a/'") + "one.txt"), 200, "0123456789");
        says(admin(caller, "POST " + LINKS + " {'prefix':'/'}"), 403, "every key in the folder");
        says(admin(caller, "POST " + LINKS + " {'key':'ab/three.txt'}"), 403, "s3:GetObject");
        says(
                admin(
                        user("manager", "{'Effect':'Allow','Action':'s3:PutBucketPolicy','Resource':'*'}"),
                        "POST buckets/media/delivery/keys"),
                403,
                "every key of the bucket");
    }

    @Test
    void aLinkWorksNowhereAndNeverThatItsMakerCouldNotRead() {
        String denied = READ_ALL + ",{'Effect':'Deny','Action':'s3:GetObject','Resource':'*','Condition':%s}";
        String one = "POST " + LINKS + " {'key':'a/one.txt'}";
        says(
                admin(user("tagged", denied.formatted("{'StringEquals':{'s3:ExistingObjectTag/x':'y'}}")), one),
                403,
                "tags");

        caller = user(
                "guest",
                denied.formatted("{'NumericGreaterThan':{'aws:EpochTime':'%d'}}".formatted(now / 1000 + 7200)));
        says(admin(caller, one), 403, "until it ends");
        has(get(link("'key':'a/one.txt','expires':'1h'")), 200, "0123456789");

        caller = user("office", denied.formatted("{'NotIpAddress':{'aws:SourceIp':'127.0.0.0/24'}}"));
        says(admin(caller, one), 403, "every address");
        says(admin(caller, "POST " + LINKS + " {'prefix':'a/','address':'127.0.0.0/23'}"), 403, "every address");
        has(get(link("'prefix':'a/','address':'127.0.0.0/24'") + "one.txt"), 200, "0123456789");
    }

    @Test
    void aDenialBetweenTheEndsOfALinksAddressesOrLifeCounts() {
        String denied = "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'},"
                + "{'Effect':'Deny','Action':'s3:Get*','Resource':'*','Condition':%s}";
        String one = "POST " + LINKS + " {'key':'a/one.txt'%s}";

        caller = user("inner", denied.formatted("{'IpAddress':{'aws:SourceIp':'10.1.0.0/16'}}"));
        says(admin(caller, one.formatted("")), 403, "every address");
        says(admin(caller, one.formatted(",'address':'10.0.0.0/8'")), 403, "every address");
        call(one.formatted(",'address':'10.2.0.0/15'"));

        caller = user("gap", denied.formatted("{'NotIpAddress':{'aws:SourceIp':['127.0.0.0/24','127.0.2.0/23']}}"));
        says(admin(caller, one.formatted(",'address':'127.0.0.0/22'")), 403, "every address");
        call(one.formatted(",'address':'127.0.2.0/23'"));

        caller = user("six", denied.formatted("{'IpAddress':{'aws:SourceIp':'2001:db8::/32'}}"));
        says(admin(caller, one.formatted("")), 403, "every address");
        call(one.formatted(",'address':'0.0.0.0/0'"));

        caller = user("text", denied.formatted("{'StringLike':{'aws:SourceIp':'10.1.*'}}"));
        says(admin(caller, one.formatted(",'address':'10.0.0.0/8'")), 403, "every address");
        call(one.formatted(",'address':'10.2.0.1'"));

        caller = user(
                "pause",
                denied.formatted(
                        "{'NumericGreaterThan':{'aws:EpochTime':'%d'},'NumericLessThan':{'aws:EpochTime':'%d'}}"
                                .formatted(now / 1000 + 4000, now / 1000 + 5000)));
        says(admin(caller, one.formatted(",'expires':'2h'")), 403, "until it ends");
        call(one.formatted(",'expires':'1h'"));
    }

    @Test
    void whatThePolicyOfTheBucketDeniesCannotBeLinked() {
        s3(
                "PUT",
                "/media?policy",
                "{'Statement':{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::media/a/sub/*'}}"
                        .replace('\'', '"'));

        says(admin(lab, "POST " + LINKS + " {'prefix':'a/'}"), 403, "every key in the folder");
        has(get(link("'prefix':'ab/'") + "three.txt"), 200, "three");
    }

    @Test
    void aLinkOpensNoObjectThatItsMakerCouldNotDecrypt() {
        String key = asRoot("POST kms/keys {'account':'lab'}").get("keyId").asString();
        put(
                "a/kms",
                "managed",
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                key);
        has(get(link("'prefix':'a/'") + "kms"), 200, "managed");

        caller = user("reader", READ_ALL);

        says(get(link("'prefix':'a/'") + "kms"), 403, "kms:Decrypt");
        says(admin(caller, "POST " + LINKS + " {'key':'a/kms'}"), 403, "kms:Decrypt");
        says(admin(caller, "GET buckets/media/object?key=a/kms"), 403, "kms:Decrypt");
    }

    @Test
    void usersSeeAndRevokeOnlyTheirOwnLinks() {
        String ofOwner = call("POST " + LINKS + " {'prefix':'/'}").get("id").asString();
        caller = user("reader", READ_ALL);
        String own = call("POST " + LINKS + " {'prefix':'a/'}").get("id").asString();

        assertThat(call("GET " + LINKS).toString()).contains(own).doesNotContain(ofOwner);
        says(admin(caller, "DELETE " + LINKS + "/" + ofOwner), 404, "NoSuchLink");
        call("DELETE " + LINKS + "/" + own);
    }

    @Test
    void aLinkThatCouldNotDoWhatItSaysIsRefused() {
        Map<String, String> bad = Map.of(
                "", "either",
                "'key':'k','prefix':'p'", "either",
                "'prefix':''", "missing",
                "'prefix':'a/..'", "segment",
                "'key':'k','expires':'2020-01-01'", "future",
                "'key':'k','expires':'4000d'", "ten years",
                "'key':'k','address':'localhost'", "range",
                "'key':'k','password':''", "8 to 128",
                "'key':'k','password':'long enough','shared':true", "shared");
        bad.forEach((members, words) -> says(admin(lab, "POST " + LINKS + " {" + members + "}"), 400, words));
        policy("public");
        says(admin(lab, "POST " + LINKS + " {'key':'k','password':'long enough'}"), 409, "guard nothing");
        policy("off");
        says(admin(lab, "POST " + LINKS + " {'key':'k'}"), 409, "delivery.policy is off");

        assertThat(call("GET " + LINKS).get("items")).isEmpty();
    }
}
