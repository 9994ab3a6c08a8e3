package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.identity.Lineage;
import io.coffer.common.metadata.identity.Session;
import io.coffer.common.metadata.identity.User;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SessionTokens;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.browser.ConsoleSettings;
import io.coffer.gateway.access.browser.SignedIn;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.metaserver.memory.Interceptor;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Signing in and out at the admin API, and the guards of a session's cookie. */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class AdminSessionsTest extends TenantsFixture {
    private static final String ANN = "'account':'lab','user':'ann','password':'first-password'";
    private static final String LAB = "'account':'lab','password':'root-password'";
    private static final String HEADER = BrowserSessions.HEADER;

    private Key ann = ROOT_KEY;

    @BeforeEach
    void makePeople() {
        ann = user("lab", "ann", "none");
        call("PUT accounts/lab/users/ann/password {'password':'first-password'}");
        call("PUT accounts/lab/password {'password':'root-password'}");
    }

    @Test
    void aSignInSetsAGuardedCookieAndIsAuditedWithoutSecrets() {
        events.clear();
        FakeExchange answer = attempt(ANN);
        assertThat(answer.headers().first("Set-Cookie"))
                .matches("coffer-session-\\w{8}=[\\w-]+; Path=/; HttpOnly; SameSite=Strict");
        assertThat(answer.text()).doesNotContain(cookieOf(answer));
        refused(attempt(ANN.replace("first", "wrong")), 403, "AccessDenied");
        refused(attempt("'accessKey':'" + ROOT_SECRET + "','secretKey':'ROOT'"), 403, "AccessDenied");
        cookie = cookieOf(answer);
        call("DELETE session");

        assertThat(events)
                .extracting(event -> event.operation() + " " + event.series() + " "
                        + event.who().account() + event.who().claimed())
                .containsExactly(
                        "SignIn SESSIONS lab", "SignIn STRANGERS ann@lab", "SignIn STRANGERS ", "SignOut SESSIONS lab");
        assertThat(events.toString()).doesNotContain("-password", ROOT_SECRET, cookie);
    }

    @Test
    void idlePagesAreNotAuditedButForgedAndRevokedCookiesAndChangesAre() {
        String name = browsers.cookie().name() + '=';
        String expired = name + signIn(pair(ROOT_KEY));
        now += browsers.settings().sessionLife().toMillis();
        String revoked = name + signIn(pair(ROOT_KEY));
        done(ofBrowser("DELETE", "/v1/session", "", HEADER, "cookie", "Cookie", revoked));
        events.clear();

        refused(ofBrowser("GET", "/v1/session", "", HEADER, "none"), 401, "NotSignedIn");
        refused(ofBrowser("GET", "/v1/health", "", HEADER, "cookie", "Cookie", expired), 401, "NotSignedIn");
        refused(ofBrowser("POST", "/v1/session/renew", "", HEADER, "cookie", "Cookie", expired), 401, "NotSignedIn");
        assertThat(events).isEmpty();

        ofBrowser("GET", "/v1/status", "", HEADER, "none");
        ofBrowser("GET", "/v1/session", "", HEADER, "cookie", "Cookie", expired + "; " + name + "forged");
        ofBrowser("GET", "/v1/tenants", "", HEADER, "cookie", "Cookie", revoked);
        ofBrowser("DELETE", "/v1/accounts/lab", "", HEADER, "cookie", "Cookie", expired);
        assertThat(events)
                .extracting(AuditEvent::operation)
                .containsExactly("GetStatus", "GetSession", "ListTenants", "DeleteAccount");
    }

    @Test
    void thePollingOfAConsoleDuringAnOutageIsNotAuditedButItsChangesAre() {
        String cookie = browsers.cookie().name() + '=' + signIn(pair(ROOT_KEY));
        events.clear();
        group.intercept(Interceptor.unavailable());

        refused(ofBrowser("GET", "/v1/tenants", "", HEADER, "cookie", "Cookie", cookie), 503, "ServiceUnavailable");
        refused(
                ofBrowser("DELETE", "/v1/accounts/lab", "", HEADER, "cookie", "Cookie", cookie),
                503,
                "ServiceUnavailable");
        assertThat(events).extracting(AuditEvent::operation).containsExactly("DeleteAccount");
    }

    @Test
    void allWrongNamesAndPasswordsGetOneAnswer() {
        assertThat(Stream.of(
                                ANN.replace("ann", "bob"),
                                ANN.replace("lab", "none"),
                                ANN.replace("first", "wrong"),
                                LAB.replace("lab", "shop"),
                                LAB.replace("root-", "first-"))
                        .map(body -> attempt(body).text().replaceFirst("requestId.*", "")))
                .allMatch(text -> text.contains("The name or the password is wrong"));
        refused(attempt(ANN + ",'accessKey':'ROOT'"), 400, "InvalidArgument");
    }

    @Test
    void theCookieCountsOnlyForTheConsolesOwnPages() {
        String sent = browsers.cookie().name() + '=' + signIn(pair(ROOT_KEY));
        refused(ofBrowser("GET", "/v1/whoami", "", "Cookie", sent), 403, "AccessDenied");
        refused(ofBrowser("POST", "/v1/tenants", "{\"name\":\"x\"}", "Cookie", sent), 403, "AccessDenied");
        refused(ofBrowser("POST", "/v1/session", json(ANN)), 403, "AccessDenied");
        refused(ofBrowser("GET", "/v1/whoami", "", HEADER, "cookie"), 401, "NotSignedIn");
        refused(unsigned("GET", "/v1/session"), 403, "AccessDenied");

        cookie = sent.split("=", 2)[1];
        String unnamed = "/v1/buckets/none/object?key=k";
        refused(ofBrowser("GET", unnamed, "", "Cookie", sent), 403, "AccessDenied");
        for (String any : List.of("", "cookie")) {
            refused(ofBrowser("GET", unnamed + "&x-coffer-session=" + any, "", "Cookie", sent), 401, "NotSignedIn");
        }
        String download =
                unnamed + "&x-coffer-session=" + call("GET session").get("id").asString();
        refused(ofBrowser("GET", download, "", "Cookie", sent, "Sec-Fetch-Site", "same-origin"), 404, "NoSuchBucket");
        for (String site : List.of("same-site", "cross-site")) {
            refused(ofBrowser("GET", download, "", "Cookie", sent, "Sec-Fetch-Site", site), 403, "AccessDenied");
        }
    }

    @Test
    void aCookieThatAnotherPageOfTheHostHasSetDoesNotReplaceThePerson() {
        String name = browsers.cookie().name() + '=';
        cookie = signIn(ANN);
        String id = call("GET session").get("id").asString();
        String tossed = name + signIn(LAB);
        String both = tossed + "; " + name + cookie;

        String download = "/v1/buckets/none/object?key=k&x-coffer-session=" + id;
        refused(ofBrowser("GET", download, "", "Cookie", tossed), 401, "NotSignedIn");
        refused(ofBrowser("GET", download, "", "Cookie", both), 404, "NoSuchBucket");

        refused(ofBrowser("GET", "/v1/whoami", "", HEADER, "cookie", "Cookie", both), 401, "NotSignedIn");
        String many = (tossed + "; ").repeat(8) + name + cookie;
        refused(ofBrowser("GET", "/v1/whoami", "", HEADER, "cookie", "Cookie", many), 401, "NotSignedIn");
        refused(ofBrowser("GET", "/v1/whoami", "", HEADER, id, "Cookie", tossed), 401, "NotSignedIn");
        refused(ofBrowser("GET", "/v1/whoami", "", HEADER, id, "Cookie", name + signIn(ANN)), 401, "NotSignedIn");
        assertThat(ofBrowser("GET", "/v1/whoami", "", HEADER, id, "Cookie", many)
                        .text())
                .contains("user/ann");
        assertThat(ofBrowser("GET", "/v1/whoami", "", HEADER, "cookie", "Cookie", name + "junk; " + name + cookie)
                        .text())
                .contains("user/ann");
    }

    @Test
    void tokensWorkOnlyForTheirPurpose() throws RequestException {
        for (SessionTokens.Use use : List.of(SessionTokens.Use.SIGNED, SessionTokens.Use.BEARER)) {
            assertThat(works(identities
                            .sessions()
                            .ofLogin(annsUser(), Session.Terms.NONE, Duration.ofHours(1), use)
                            .token()))
                    .isFalse();
            assertThat(credentials.findSession(signIn(ANN), use)).isEmpty();
        }
    }

    @Test
    void aSessionIsRenewedUpToItsLimit() {
        String first = signIn(ANN);
        cookie = first;
        for (int minutes = 20; minutes < 12 * 60; minutes += 20) {
            pass(Duration.ofMinutes(20));
            cookie = cookieOf(send("POST session/renew"));
        }
        assertThat(works(first)).isFalse();
        assertThat(works(cookie)).isTrue();
        pass(Duration.ofMinutes(20));
        refused(send("POST session/renew"), 401, "NotSignedIn");
    }

    @Test
    void aSignOutEndsAllTokensOfOneSessionAtEveryGateway() throws RequestException {
        BrowserSessions elsewhere = withLife(new ConsoleSettings().sessionLife());
        String other = signIn(ANN);
        String first = signIn(ANN);
        Headers headers =
                Headers.of(HEADER, "cookie", "Cookie", browsers.cookie().name() + '=' + first);
        Request request = Request.parse("GET", "/v1/session", headers, null);
        SignedIn seenElsewhere = elsewhere.require(request, false);
        cookie = first;
        cookie = cookieOf(send("POST session/renew"));

        assertThat(send("DELETE session").headers().first("Set-Cookie")).contains("Max-Age=0");

        assertThat(List.of(first, cookie)).noneMatch(this::works);
        assertThat(works(other)).isTrue();
        assertThatThrownBy(() -> elsewhere.renew(seenElsewhere)).hasMessageContaining("Sign in again");
        assertThatThrownBy(() -> elsewhere.require(request, false)).hasMessageContaining("Sign in again");
    }

    @Test
    void manySignOutsReviveNoSessionAndSpareOtherKeysAndPeople() throws Exception {
        String ofRoot = signIn(pair(ROOT_KEY));
        String ofLab = signIn(LAB);
        String ofLogin = signIn(ANN);
        List<String> ended = new ArrayList<>();
        for (int i = 0; i < 510; i++) {
            now++;
            SignedIn session = browsers.withKey(ann.id(), Secret.of(ann.secret()));
            browsers.end(session);
            ended.add(session.token());
        }
        assertThat(ended).noneMatch(this::works);
        assertThat(List.of(ofRoot, ofLab, ofLogin, signIn(pair(ann)))).allMatch(this::works);
    }

    @Test
    void aSignOutOutlastsATokenFromBeforeTheLifeWasShortened() throws Exception {
        String token = withLife(Duration.ofHours(6))
                .withKey(ann.id(), Secret.of(ann.secret()))
                .token();
        cookie = token;
        call("DELETE session");
        pass(Duration.ofHours(1));
        cookie = signIn(ANN);
        call("DELETE session");

        assertThat(works(token)).isFalse();
    }

    @Test
    void theOriginOfALoginCanBeCheckedWithoutItsToken() throws RequestException {
        Lineage login = Lineage.of(annsUser());
        assertThat(identities.credentials().stands(login)).isTrue();
        call("POST accounts/lab/users/ann/revoke-sessions");
        assertThat(identities.credentials().stands(login)).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            POST keys/KEY/disable                                         | key
            POST keys/KEY/rotate                                          | key
            DELETE keys/KEY                                               | key
            POST accounts/lab/users/ann/disable                           | key user
            POST accounts/lab/users/ann/revoke-sessions                   | key user
            PUT accounts/lab/users/ann/password {'password':'another-one'} | key user
            DELETE accounts/lab/users/ann?force=true                      | key user
            PUT accounts/lab/password {'password':'root-password'}        | root
            DELETE accounts/lab/password                                  | root
            POST accounts/lab/disable                                     | key user root
            POST tenants/campus/disable                                   | key user root
            """)
    void aSessionEndsWithItsOrigin(String change, String ended) {
        Map<String, String> sessions = Map.of("key", signIn(pair(ann)), "user", signIn(ANN), "root", signIn(LAB));
        call(change.replace("KEY", ann.id()));
        sessions.forEach((name, token) -> assertThat(works(token)).as(name).isEqualTo(!ended.contains(name)));
    }

    @Test
    void aSessionManagesItsOwnKeysButNotTheOneThatSignedIn() {
        cookie = signIn(pair(ann));
        call("DELETE keys/" + key("'account':'-','user':'ann'").id());
        refused(send("DELETE keys/" + ann.id()), 409, "KeyInUse");
        cookie = signIn(LAB);
        assertThat(key("'account':'-'").id()).isNotEmpty();
        assertThat(routes()).contains("CreateUser", "PutRootPassword").doesNotContain("ListTenants");
    }

    @Test
    void theOfferedRoutesFollowRolesPoliciesAndDenials() {
        Key watcher = user("root", "watcher", "read-only");
        grant("root", "watcher", "{'Effect':'Deny','Action':['admin:ListTenants','iam:ListRoles'],'Resource':'*'}");
        grant(
                "lab",
                "ann",
                "{'Effect':'Allow','Action':'iam:ListUsers','Resource':'arn:aws:iam::*:user/*'},"
                        + "{'Effect':'Deny','Action':'iam:DeleteAccessKey','Resource':'*'}");
        Key limited = key("'account':'root','policy':" + READ);

        cookie = signIn(ANN);
        assertThat(routes())
                .contains("ListUsers", "CreateAccessKey", "Explain", "CreateDeliveryLink")
                .doesNotContain("ListGroups", "DeleteAccessKey", "ListAccounts");
        cookie = signIn(pair(watcher));
        assertThat(routes())
                .contains("ListAccounts", "ListUsers")
                .doesNotContain("ListTenants", "ListRoles", "CreateUser");
        cookie = signIn(pair(limited));
        assertThat(routes()).doesNotContain("CreateAccessKey", "ListAccounts");
        refused(send("PUT password {'oldPassword':'root-password','password':'another-one'}"), 403, "AccessDenied");
    }

    @ParameterizedTest
    @ValueSource(strings = {ANN, LAB})
    void changingOnesPasswordKeepsOnlyTheCallingBrowser(String person) {
        String old = person.replaceFirst(".*'password':", "");
        String other = signIn(person);
        cookie = signIn(person);
        refused(send("PUT password {'oldPassword':'not-the-old-one','password':'another-one'}"), 403, "AccessDenied");

        String next = cookieOf(send("PUT password {'oldPassword':" + old + ",'password':'another-one'}"));

        assertThat(List.of(other, cookie)).noneMatch(this::works);
        assertThat(List.of(next, signIn(person.replace(old, "'another-one'")))).allMatch(this::works);
        refused(attempt(person), 403, "AccessDenied");
    }

    @Test
    void aPasswordThatMustBeChangedGivesNoSessionUntilItIs() throws RequestException {
        identities.passwords().set(Caller.GATEWAY, annsUser(), "first-password", true);
        for (String unchanged : List.of(ANN, ANN + ",'newPassword':'first-password'")) {
            FakeExchange answer = attempt(unchanged);
            refused(answer, 403, "PasswordChangeRequired");
            assertThat(answer.headers().contains("Set-Cookie")).isFalse();
        }
        assertThat(works(signIn(ANN + ",'newPassword':'second-password'"))).isTrue();
        assertThat(works(signIn(ANN.replace("first", "second")))).isTrue();
    }

    @Test
    void theTriesOfARootsPasswordAreLimited() {
        for (int i = 0; i < 10; i++) {
            refused(attempt(LAB.replace("root-", "wrong-")), 403, "AccessDenied");
        }
        refused(attempt(LAB), 403, "AccessDenied");
        pass(Duration.ofMinutes(5));
        assertThat(works(signIn(LAB))).isTrue();
    }

    /** The sessions of another gateway. */
    private BrowserSessions withLife(Duration life) {
        ConsoleSettings settings = new ConsoleSettings("", life, Duration.ofHours(12), List.of());
        return new BrowserSessions(
                settings, metadata, credentials, identities.passwords(), sealer, clock, new SecureRandom());
    }

    private void pass(Duration time) {
        now += time.toMillis();
    }

    private User annsUser() throws RequestException {
        use(ROOT_KEY);
        return identities.entities().require(User.class, idOf("lab"), "ann");
    }

    private List<String> routes() {
        return call("GET session")
                .get("routes")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private static String pair(Key key) {
        return "'accessKey':'%s','secretKey':'%s'".formatted(key.id(), key.secret());
    }

    private static String json(String members) {
        return '{' + members.replace('\'', '"') + '}';
    }

    private FakeExchange attempt(String members) {
        return ofBrowser("POST", "/v1/session", json(members), HEADER, "cookie");
    }

    private String signIn(String members) {
        return cookieOf(attempt(members));
    }

    private static String cookieOf(FakeExchange answer) {
        assertThat(answer.status()).as(answer.text()).isIn(200, 204);
        return answer.headers().all("Set-Cookie").getFirst().replaceFirst("[^=]*=([^;]*).*", "$1");
    }

    private boolean works(String token) {
        int status = ofBrowser(
                        "GET",
                        "/v1/whoami",
                        "",
                        HEADER,
                        "cookie",
                        "Cookie",
                        browsers.cookie().name() + '=' + token)
                .status();
        assertThat(status).isIn(200, 401);
        return status == 200;
    }
}
