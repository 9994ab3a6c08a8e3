package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.core.audit.Redaction;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.metaserver.memory.Interceptor;
import java.io.ByteArrayInputStream;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class LinkPagesTest extends DeliveryFixture {
    private static final String S3 = "example.test";
    private static final String FOLDER = "'prefix':'a/','listing':true";
    private static final String LOCKED = FOLDER + ",'password':'größe & a+b'";
    private static final String RIGHT = "password=gr%C3%B6%C3%9Fe+%26+a%2Bb";

    @BeforeEach
    void openToLinks() {
        policy("signed");
    }

    @Test
    void onlyBrowsersGetThePageAndNamesStayText() {
        put("a/z<i>/\"><b>%s", "x".repeat(1536));
        String link = link(FOLDER);

        FakeExchange page = browse(link);
        assertThat(page.text())
                .containsSubsequence("until 22 Jan 2027, 08:00", "Download all", "z&lt;i&gt;", "one.txt", "10 B")
                .doesNotContain("../");
        assertThat(page.headers().first("Cache-Control")).isEqualTo("no-store");
        assertThat(browse(link + "z%3Ci%3E/", "Accept-Language", "fr, de-AT;q=0.9, en;q=0.8")
                        .text())
                .contains("href=\"../\"", "1,50 KiB", "&quot;&gt;&lt;b&gt;%s")
                .doesNotContain("<i>", "<b>");
        says(browse(link + "none/", "Accept-Language", "ko"), 404, "찾을 수 없습니다");

        says(get(link), 200, "Index of /a/");
        has(
                get(link, "Accept", "text/html, image/gif, image/jpeg, */*; q=0.2"),
                200,
                get(link).text());
        policy("public");
        assertThat(browse("/missing?link=other").text()).startsWith("NoSuchKey: ");
    }

    @Test
    void aBrowserIsToldThatATextIsInUtf8() {
        put("a/bare.txt", "Grüße", "Content-Type", "text/plain");
        put("a/named.txt", "x", "Content-Type", "text/plain; charset=euc-kr");
        put("a/page.html", "ü", "Content-Type", "text/html");
        String link = link(FOLDER);

        assertThat(browse(link + "bare.txt").headers().all("Content-Type"))
                .containsExactly("text/plain; charset=utf-8");
        assertThat(get(link + "bare.txt").headers().first("Content-Type")).isEqualTo("text/plain");
        assertThat(browse(link + "named.txt").headers().first("Content-Type")).isEqualTo("text/plain; charset=euc-kr");
        assertThat(browse(link + "page.html").headers().first("Content-Type")).isEqualTo("text/html");
    }

    @Test
    void aNameCanNeitherDisguiseItsEndingNorLeadOutOfTheFolder() {
        put("a/invoice" + Character.toString(0x202e) + "fdp.exe", "x");
        put("a/../up", "x");
        put("a/.", "x");

        assertThat(browse(link(FOLDER)).text())
                .contains("invoice\ufffdfdp.exe", "<bdi>..</bdi>")
                .doesNotContain("href=\"./.\"", "href=\"./../\"");
    }

    @Test
    void aPageOfLongNamesEndsEarlyAndLeadsToTheRest() {
        IntStream.range(100, 200).forEach(i -> put("a/" + i + "n".repeat(997), "x"));

        assertThat(browse(link(FOLDER)).text())
                .contains("<bdi>165n", "after=165n")
                .doesNotContain("166n");
    }

    @Test
    void aTenantsBrandingAppearsOnlyAtItsOwnHost() {
        asRoot("PUT branding {'name':'Provider'}");
        asRoot("PUT tenants/campus/branding {'name':'<b>Campus'}");
        asRoot("PUT tenants/campus/branding/hosts {'hosts':'campus.test'}");
        asRoot("POST tenants {'name':'rival'}");
        asRoot("PUT tenants/rival/branding/hosts {'hosts':'rival.test'}");
        String link = link(FOLDER).replace("/~link/", "/~link/media/");

        says(visit("GET", S3, link, browser()), 200, "<header>Provider");
        says(visit("GET", "campus.test", link, browser()), 200, "<header>&lt;b&gt;Campus");
        says(visit("GET", "rival.test", link, browser()), 200, "<header></header>");
        assertThat(visit("GET", S3, link.replaceFirst("-\\w{32}", "-" + "0".repeat(32)), browser())
                        .text())
                .contains("Provider", "was revoked")
                .doesNotContain("Campus");
        now += Duration.ofDays(7).toMillis();
        says(visit("GET", S3, link, browser()), 403, "<h1>This link has expired</h1>");
    }

    @Test
    void aPasswordUnlocksEveryGatewayForTheCookieAndTheAddressTogether() {
        String link = link(LOCKED) + "one.txt";
        assertThat(browse(link).headers().all("WWW-Authenticate")).containsExactly("Form");
        says(post(link, "password=%zz"), 401, "password is wrong");
        says(post(link, "x".repeat(9000)), 400, "MaxMessageLengthExceeded");
        says(visit("POST", HOST, link), 405, "MethodNotAllowed");

        FakeExchange answer = post(link, RIGHT);
        String unlocked = URI.create(link)
                .resolve(String.valueOf(answer.headers().first("Location")))
                .toString();
        String cookie = String.valueOf(answer.headers().first("Set-Cookie")).split(";", 2)[0];
        has(browse(unlocked, "Cookie", cookie), 200, "0123456789");
        says(browse(unlocked), 401, "<form");
        says(browse(unlocked, "Cookie", cookie + "0"), 401, "<form");
        says(browse(link, "Cookie", cookie), 401, "<form");
        says(browse(unlocked.replaceFirst("(-\\w{32})0", "$11"), "Cookie", cookie), 401, "<form");
        assertThat(Redaction.links(unlocked)).endsWith("-REDACTED/a/one.txt");

        for (int i = 0; i < 5; i++) {
            says(post(link, "password=guessed"), 401, "password is wrong");
            says(visit(first, "GET", HOST, link, "", "Authorization", "Basic Ong="), 401, "password is wrong");
        }
        says(post(link, RIGHT), 429, "Wait five minutes");
        assertThat(audited.toString()).contains("wrong password").doesNotContain("guessed");

        now += Duration.ofDays(1).toMillis();
        says(browse(unlocked, "Cookie", cookie), 401, "<form");
    }

    @Test
    void anArchiveHasOnlyTheFilesThatItsLinkOpens() throws Exception {
        put("a/sub/two", "2");
        put("a/../up", "unreachable");
        String key = asRoot("POST kms/keys {'account':'lab'}").get("keyId").asString();
        put(
                "a/sealed",
                "secret",
                "x-amz-server-side-encryption",
                "aws:kms",
                "x-amz-server-side-encryption-aws-kms-key-id",
                key);
        put("ab", "outside");
        caller = user("reader", "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        String link = link(FOLDER) + "?download=zip";

        FakeExchange archive = get(link, "Range", "bytes=0-1");

        assertThat(AdminArchiveTest.unpacked(archive))
                .containsOnlyKeys("one.txt", "sub/two", "SKIPPED.txt")
                .contains(entry("one.txt", "0123456789"));
        assertThat(observed.getLast().sent()).isEqualTo(archive.bytes().length);
        has(visit("HEAD", HOST, link), 200, "");
        says(get(link.replace("/a/", "/")), 403, "does not cover");
        says(get(link("'prefix':'a/'") + "?download=zip"), 404, "NoSuchKey");
    }

    @Test
    void anArchiveRepeatsANameOutsideAsciiInTheFieldThatUnzipReads() throws Exception {
        put("a/ö", "x");

        try (var zip = new ZipInputStream(
                new ByteArrayInputStream(get(link(FOLDER) + "?download=zip").bytes()))) {
            assertThat(zip.getNextEntry().getExtra()).isNull();
            assertThat(zip.getNextEntry().getExtra()).asHexString().isEqualTo("7570070001CB800C83C3B6");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"DELETE buckets/media/delivery/links/ID", "PUT buckets/media/policy/off", "expiry"})
    void anArchiveBreaksOffWithItsLink(String change) {
        put("a/two.txt", "2");
        String link = link(FOLDER);
        AtomicBoolean changed = new AtomicBoolean();
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "never thrown"))
                .when(call -> {
                    if (call.toString().contains("a/one.txt") && !changed.getAndSet(true)) {
                        if (change.equals("expiry")) {
                            now += Duration.ofDays(7).toMillis();
                        } else {
                            asRoot(change.replace("ID", idOf(link)));
                        }
                        aSecondPasses();
                    }
                    return false;
                }));
        FakeExchange answer = new FakeExchange("GET", link + "?download=zip", Headers.of("Host", HOST), new byte[0]);

        other.s3().handle(answer);

        assertThat(answer.status()).isEqualTo(200);
        assertThat(answer.finished()).isFalse();
        assertThat(answer.text()).doesNotContain("PK\5\6");
    }

    @Test
    void aLinkIsShownAgainOnlyToThoseWhoCouldCreateAndRevokeIt() {
        String allow = "{'Effect':'Allow','Action':[%s],'Resource':'*'}";
        String reads = allow.formatted("'s3:Get*','s3:ListBucket'");
        caller = user("maker", reads);
        String link = link(FOLDER);
        String reveal = "POST buckets/media/delivery/links/" + idOf(link) + "/reveal";

        says(admin(caller, reveal), 200, link);
        says(admin(lab, reveal), 200, link);
        says(admin(user("reader", reads), reveal), 403, "links of others");
        says(admin(user("blind", allow.formatted("'s3:PutBucketPolicy'")), reveal), 403, "s3:GetObject");
        says(
                admin(user("unlisted", allow.formatted("'s3:PutBucketPolicy','s3:GetObject'")), reveal),
                403,
                "the same link");
    }

    private static String idOf(String link) {
        return link.substring("/~link/l".length(), link.indexOf('-'));
    }

    private FakeExchange browse(String target, String... headers) {
        return get(target, browser(headers));
    }

    /** Sends the form to the gateway that {@link #browse} does not use. */
    private FakeExchange post(String target, String form) {
        return visit(first, "POST", HOST, target, form, browser());
    }

    private static String[] browser(String... more) {
        return Stream.concat(Stream.of("Accept", "text/html", "Upgrade-Insecure-Requests", "1"), Stream.of(more))
                .toArray(String[]::new);
    }
}
