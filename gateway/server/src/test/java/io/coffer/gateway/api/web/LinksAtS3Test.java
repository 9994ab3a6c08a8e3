package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.server.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class LinksAtS3Test extends DeliveryFixture {
    private static final String POLICY = "Content-Security-Policy";

    @BeforeEach
    void openToLinks() {
        policy("signed");
    }

    private String linkAtS3(String members) {
        return link(members).replace("/~link/", "/~link/media/");
    }

    private FakeExchange open(String target, String... headers) {
        return visit("GET", "192.0.2.1:9000", target, headers);
    }

    @Test
    void aLinkOpensItsFileAndNothingElse() {
        put("a/50% a+b #1.txt", "odd");
        String link = linkAtS3("'key':'a/50% a+b #1.txt'");

        has(open(link), 200, "odd");
        has(open(link.replace("~", "%7e")), 200, "odd");
        says(open(link.substring(0, link.indexOf("/a/")) + "/a/one.txt"), 403, "does not cover");
        says(open(link.replaceFirst("-[0-9a-f]{32}", "-" + "0".repeat(32))), 403, "unknown");
        says(visit("PUT", "example.test", link), 405, "MethodNotAllowed");
        says(open(linkAtS3("'key':'a/one.txt','password':'long enough'")), 401, "needs its password");
        policy("off");
        says(open(link), 403, "delivery.policy is off");
    }

    @Test
    void withoutATokenOfTheBucketAllRefusalsAreAlike() {
        String token = "l" + "0".repeat(16) + "-" + "0".repeat(32);
        for (String policy : List.of("public", "off")) {
            policy(policy);
            for (String bucket : List.of("media", "missing", "campus:media", "", ":", "%00", "b".repeat(5000))) {
                says(open("/~link/" + bucket + "/" + token + "/a/one.txt"), 403, "The link is unknown");
                says(open("/~link/" + bucket + "/a/one.txt"), 403, "The link is unknown");
                says(open("/~link/" + bucket), 403, "The link is unknown");
            }
        }
    }

    @Test
    void aBucketWithoutADeliveryHostGetsLinksToTheS3Address() {
        first.addresses()
                .servesS3At(new HttpServer.Port(new InetSocketAddress(InetAddress.getLoopbackAddress(), 9000), false));
        asRoot("PATCH profile {'switches':{'naming.unique':'tenant'}}");
        aSecondPasses();
        s3("PUT", "/notes", "");
        s3("PUT", "/notes/today", "of the tenant");
        call("PUT buckets/notes/policy/signed");

        JsonNode link = call("POST buckets/notes/delivery/links {'key':'today'}");

        assertThat(link.get("url").asString()).startsWith("http://example.test:9000/~link/campus:notes/l");
        assertThat(link.get("isLocal").asBoolean()).isFalse();
        String path = URI.create(link.get("url").asString()).getRawPath();
        has(open(path), 200, "of the tenant");
        has(open(path.replace(":", "%3A")), 200, "of the tenant");
        says(open(path.replace("campus:notes", "media")), 403, "unknown");
    }

    @Test
    void atABucketsOwnHostThePathIsAKey() {
        says(visit("GET", "media.example.test", linkAtS3("'key':'a/one.txt'")), 403, "<Code>AccessDenied</Code>");
    }

    @Test
    void storedPagesAreSandboxed() {
        String folder = linkAtS3("'prefix':'a/'");
        for (String type : List.of("text/html", "image/svg+xml", "video/x+xml", "video/mp4, text/html")) {
            put("a/page", "<script>", "Content-Type", type);
            aSecondPasses();
            assertThat(open(folder + "page").headers().first(POLICY)).as(type).isEqualTo("sandbox allow-downloads");
        }
        put("a/paper", "%PDF", "Content-Type", "application/pdf");
        assertThat(open(folder + "paper").headers().first(POLICY)).isNull();
    }

    @Test
    void aListingIsOpenOnlyWhereItsCreatorMayList() {
        aSecondPasses();
        Key reader = user("reader", """
                {'Effect':'Allow','Action':['s3:GetObject','s3:ListBucket'],'Resource':'*'},
                {'Effect':'Deny','Action':'s3:ListBucket','Resource':'*','Condition':{'IpAddress':{'aws:SourceIp':'192.0.2.0/24'}}}""");
        String create = "POST buckets/media/delivery/links {'prefix':'a/'%s}";

        says(admin(reader, create.formatted(",'listing':true")), 403, "s3:ListBucket");
        says(admin(reader, create.formatted(",'listing':true,'address':'127.0.0.0/8'")), 200, "/~link/");
        says(admin(reader, create.formatted("")), 200, "/~link/");
    }

    /** Browsers send the console's cookie to every port of its host, where a stored page can read the response. */
    @Test
    void aWrongSignatureDoesNotRepeatCookies() {
        String target = "/media/a?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=" + lab.id()
                + "/20270115/us-east-1/s3/aws4_request&X-Amz-Date=20270115T080000Z&X-Amz-Expires=60&X-Amz-Signature="
                + "0".repeat(64) + "&X-Amz-SignedHeaders=";
        for (String name : List.of("cookie", "Cookie", "cook%C4%B1e")) {
            FakeExchange answer = open(target + name + "%3Bhost", "Cookie", "session=zzzz");
            assertThat(answer.status()).isIn(400, 403);
            assertThat(answer.text()).as(name).doesNotContain("zzzz", "7a 7a");
        }
        says(open(target + "cookie%3Bhost", "Cookie", "session=zzzz"), 403, "cookie:[hidden]");
    }

    @Test
    void aListingHasTheBrandingOfItsHostUnlessItsFilesAreAnotherTenants() {
        aSecondPasses();
        String folder = linkAtS3("'prefix':'a/','listing':true");
        assertThat(open(folder).text()).doesNotContain("<header");

        asRoot("PUT branding {'name':'Provider'}");
        asRoot("PUT tenants/campus/branding {'name':'<b>Campus','accent':'#0b7285','logo':'data:;base64,/9j/'}");
        asRoot("PUT tenants/campus/branding/hosts {'hosts':'files.campus.test'}");
        asRoot("POST tenants {'name':'rival'}");
        asRoot("PUT tenants/rival/branding {'name':'Rival'}");
        asRoot("PUT tenants/rival/branding/hosts {'hosts':'files.rival.test'}");
        aSecondPasses();
        assertThat(open(folder).text()).contains("Provider").doesNotContain("Campus");
        assertThat(visit("GET", "files.campus.test:9000", folder).text())
                .contains("&lt;b&gt;Campus", "#0b7285", "data:image/jpeg;base64,/9j/")
                .doesNotContain("<b>", "Provider");
        assertThat(visit("GET", "files.rival.test", folder).text())
                .contains("one.txt")
                .doesNotContain("<header", "Rival");
    }

    @Test
    void onlyALinkWithAListingShowsNames() throws Exception {
        put("a/", "");
        put("a/sub/<two>.txt", "two");
        put("ab/three.txt", "three");
        String create = "POST buckets/media/delivery/links {'prefix':'a/','listing':true}";
        aSecondPasses();
        String folder = linkAtS3("'prefix':'a/','listing':true");

        assertThat(open(folder).text()).contains("\"./one.txt\"", "\"./sub/\"").doesNotContain("../", "three");
        assertThat(open(folder + "?after=one.txt").text()).contains("./sub/").doesNotContain("one.txt");
        assertThat(open(folder + "sub/").text()).contains("&lt;two&gt;.txt", "../");
        says(get(folder.replace("/media/", "/")), 200, "one.txt");
        says(open(folder + "none/"), 404, "NoSuchKey");
        says(open(folder.replace("/a/", "/")), 403, "does not cover");
        has(open(linkAtS3("'prefix':'a/'")), 200, "");
        says(open(linkAtS3("'prefix':'/','listing':true")), 200, "./ab/");
        says(open(linkAtS3("'prefix':'empty/','listing':true")), 200, "Index of /empty/");
        says(admin(lab, create.replace("'prefix':'a/'", "'key':'a/one.txt'")), 400, "only a link to a folder");

        Key reader = user("reader", """
                {'Effect':'Allow','Action':'s3:GetObject','Resource':'*'},
                {'Effect':'Allow','Action':'s3:ListBucket','Resource':'*','Condition':{'StringLike':{'s3:prefix':'ab/*'}}}""");
        says(admin(reader, create), 403, "s3:ListBucket");
        says(admin(reader, create.replace("links ", "links?prefix=ab/ ")), 403, "s3:ListBucket");
        says(admin(reader, create.replace("'a/'", "'/'")), 403, "s3:ListBucket");
        says(admin(reader, create.replace("'a/'", "'ab/'")), 200, "/~link/");
    }
}
