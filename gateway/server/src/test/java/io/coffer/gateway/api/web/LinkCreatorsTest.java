package io.coffer.gateway.api.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The binding of links to their creators, in a store whose upgrade from release 0.5.0 is finished in the course of each test. */
final class LinkCreatorsTest extends DeliveryFixture {
    private static final String LINKS = "buckets/media/delivery/links";
    private static final String ONE = "'key':'a/one.txt'";
    private static final String READ = "{'Effect':'Allow','Action':['s3:GetObject','s3:ListBucket'],'Resource':'*'}";

    @Override
    MemoryMetadata metadata() {
        return new MemoryMetadata(() -> now).upgradedTo(KnownVersions.RELEASE_0_5);
    }

    @BeforeEach
    void openToLinks() {
        policy("signed");
    }

    private int status(String link) {
        now += 2000;
        return get(link).status();
    }

    private JsonNode onlyLink() {
        return asRoot("GET " + LINKS).get("items").get(0);
    }

    @Test
    void anOldLinkActsAsTheUserOfItsNameButNotAsALaterNamesake() {
        String ofOwner = link(ONE);
        caller = user("ann", READ);
        String link = link(ONE);
        assertThat(asRoot("GET " + LINKS).toString()).doesNotContain(caller.id());
        assertThat(status(link)).isEqualTo(200);
        group.upgraded();
        assertThat(status(link)).isEqualTo(200);

        asRoot("DELETE accounts/lab/users/ann/policies/ann");
        assertThat(status(link)).isEqualTo(403);
        asRoot("DELETE accounts/lab/users/ann?force=true");
        asRoot("POST accounts/lab/users {'name':'ann'}");
        asRoot("PUT accounts/lab/users/ann/policies/ann");
        assertThat(status(link)).isEqualTo(403);
        assertThat(status(ofOwner)).isEqualTo(200);
    }

    @Test
    void aLinkNamesItsKeyAndEndsWithIt() throws Exception {
        group.upgraded();
        caller = key("'account':'lab','purpose':'read','buckets':['media']");
        String link = link(ONE);
        assertThat(status(link)).isEqualTo(200);
        assertThat(onlyLink().get("createdWith").asString()).isEqualTo(caller.id());
        assertThat(onlyLink().get("orphaned").asBoolean()).isFalse();

        asRoot("DELETE keys/" + caller.id());
        AccessKeys.Wanted sameId = new AccessKeys.Wanted(caller.id(), "another-secret-0123456789", "", "", "", 0, true);
        first.identities().keys().create(Caller.GATEWAY, group.bucket("media").owner(), "", sameId);
        assertThat(status(link)).isEqualTo(403);
        assertThat(onlyLink().get("orphaned").asBoolean()).isTrue();
    }

    @Test
    void aLimitedKeyInTheConsoleHasOnlyItsOwnLinksAndTheyEndWithIt() {
        group.upgraded();
        JsonNode ofOwner = call("POST " + LINKS + " {" + ONE + "}");
        Key reader = key("'account':'lab','purpose':'read','buckets':['media']");
        String link = linkAfterSignIn("'accessKey':'%s','secretKey':'%s'".formatted(reader.id(), reader.secret()));
        assertThat(status(link)).isEqualTo(200);

        caller = reader;
        assertThat(call("GET " + LINKS).get("items").findValuesAsString("createdWith"))
                .containsExactly(reader.id());
        says(admin(reader, "DELETE " + LINKS + "/" + ofOwner.get("id").asString()), 404, "NoSuchLink");

        asRoot("DELETE keys/" + reader.id());
        assertThat(status(link)).isEqualTo(403);
    }

    @Test
    void aLinkOfTheRootKeyEndsWithItsSecret() throws Exception {
        group.upgraded();
        caller = ROOT;
        String link = link(ONE);
        assertThat(status(link)).isEqualTo(200);

        first.accounts().ensureRootKey(new AccountId("000000000001"), ROOT.id(), "another-root-secret");
        assertThat(status(link)).isEqualTo(403);
    }

    @Test
    void aLinkFromALoginOutlivesItsSessionButNotItsPassword() {
        group.upgraded();
        user("ann", READ);
        asRoot("PUT accounts/lab/users/ann/password {'password':'the first one'}");
        String link = linkAfterSignIn("'account':'lab','user':'ann','password':'the first one'");
        now += Duration.ofDays(6).toMillis();
        assertThat(status(link)).isEqualTo(200);

        asRoot("PUT accounts/lab/users/ann/password {'password':'the second one'}");
        assertThat(status(link)).isEqualTo(403);
    }

    private String linkAfterSignIn(String credentials) {
        String cookie =
                String.valueOf(ofBrowser("session", credentials, "").headers().first("Set-Cookie"));
        String url = JsonMapper.shared()
                .readTree(ofBrowser(LINKS, ONE, cookie.substring(0, cookie.indexOf(';')))
                        .text())
                .get("url")
                .asString();
        return url.substring(url.indexOf("/~link/"));
    }

    private FakeExchange ofBrowser(String route, String members, String cookie) {
        Headers headers = Headers.of(
                "Host",
                "localhost",
                BrowserSessions.HEADER,
                "cookie",
                "Cookie",
                cookie,
                "Content-Type",
                "application/json");
        byte[] body = ("{" + members + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        FakeExchange exchange = new FakeExchange("POST", "/v1/" + route, headers, body);
        first.admin().handle(exchange);
        assertThat(exchange.status()).as(exchange.text()).isEqualTo(200);
        return exchange;
    }

    @Test
    void aListingNeedsThePresentRightToList() {
        group.upgraded();
        caller = user("ann", READ);
        String folder = link("'prefix':'a/','listing':true");
        assertThat(status(folder)).isEqualTo(200);

        caller = lab;
        s3(
                "PUT",
                "/media?policy",
                "{'Statement':{'Effect':'Deny','Principal':'*','Action':'s3:ListBucket','Resource':'arn:aws:s3:::media'}}"
                        .replace('\'', '"'));
        assertThat(status(folder)).isEqualTo(403);
        assertThat(status(folder + "?download=zip")).isEqualTo(403);
        assertThat(status(folder + "one.txt")).isEqualTo(200);
    }

    @Test
    void anOperatorsLinkEndsWithTheRole() {
        group.upgraded();
        asRoot("POST accounts/root/users {'name':'olga'}");
        asRoot("PUT accounts/root/users/olga/operator {'role':'full'}");
        caller = key("'account':'root','user':'olga'");
        String link = link(ONE);
        assertThat(status(link)).isEqualTo(200);

        asRoot("PUT accounts/root/users/olga/operator {'role':'read-only'}");
        assertThat(status(link)).isEqualTo(403);
    }
}
