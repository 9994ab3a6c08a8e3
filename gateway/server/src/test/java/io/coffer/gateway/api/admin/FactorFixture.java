package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.browser.BrowserSessions;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.safeguard.SafeguardRule;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import tools.jackson.databind.JsonNode;

/** The operator ann, with a key, a password, a device and a session that has passed. */
abstract class FactorFixture extends TenantsFixture {
    static final String NEEDED = "SecondFactorRequired";
    static final String WRONG = "InvalidAuthenticationCode";
    static final String ANN = "'account':'root','user':'ann','password':'first-password'";
    static final String SERIAL = "arn:aws:iam::000000000001:mfa/ann";
    Key ann = ROOT_KEY;
    Key passed = ROOT_KEY;
    TotpSecret seed = new TotpSecret("");
    List<String> recovery = List.of();

    @BeforeEach
    void enrolAnn() {
        now += 60_000;
        ann = user("root", "ann", "full");
        grant("root", "ann", "{'Effect':'Allow','Action':'*','Resource':'*'}");
        call("PUT accounts/root/users/ann/password {'password':'first-password'}");
        use(ann);
        seed = propose("");
        JsonNode enabled = call(enable("", seed));
        recovery = enabled.get("recoveryCodes")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        JsonNode session = enabled.get("session");
        passed = new Key(
                keyOf(session).id(),
                keyOf(session).secret(),
                session.get("sessionToken").asString());
        use(passed);
    }

    TotpSecret propose(String query) {
        return new TotpSecret(call("POST second-factor" + query).get("seed").asString());
    }

    String enable(String query, TotpSecret device) {
        return "POST second-factor/enable" + query + " {'code':'" + next(device) + "'}";
    }

    /** Advances the clock to the device's next code. */
    String next(TotpSecret device) {
        now += TotpSecret.STEP_MILLIS;
        return device.code(now / TotpSecret.STEP_MILLIS);
    }

    void require(boolean approvals) throws RequestException {
        identities
                .safeguards()
                .replace(identities.safeguards().rule(), new SafeguardRule(true, true, approvals, 60_000), "test");
    }

    FakeExchange signIn(String members) {
        return keepCookie(ofBrowser(
                "POST", "/v1/session", "{" + members.replace('\'', '"') + "}", BrowserSessions.HEADER, "cookie"));
    }

    FakeExchange keepCookie(FakeExchange answer) {
        String set = answer.headers().first("Set-Cookie");
        if (set != null) {
            cookie = set.substring(set.indexOf('=') + 1, set.indexOf(';'));
        }
        return answer;
    }

    /** A signed request without a body, at the S3 address. */
    FakeExchange signed(Key key, String service, String method, String target) throws RequestException {
        Headers given = key.token().isEmpty()
                ? Headers.of("Host", "localhost", "Content-Length", "0")
                : Headers.of("Host", "localhost", "Content-Length", "0", "x-amz-security-token", key.token());
        Headers headers = new RequestSigner(key.id(), Secret.of(key.secret()), "eu-central-1", service)
                .sign(
                        Request.parse(method, target, given, null),
                        "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855",
                        now)
                .headers();
        FakeExchange exchange = new FakeExchange(method, target, headers, new byte[0]);
        gateway.s3().handle(exchange);
        return exchange;
    }

    FakeExchange iam(Key key, String query) throws RequestException {
        return signed(key, "iam", "GET", "/?Version=2010-05-08&Action=" + query);
    }

    FakeExchange sts(Key key, String query) throws RequestException {
        return signed(key, "sts", "GET", "/?Version=2011-06-15&Action=" + query);
    }

    String withCode() {
        return "&SerialNumber=" + SERIAL + "&TokenCode=" + next(seed);
    }

    Key session(Key key, String query) throws RequestException {
        FakeExchange answer = sts(key, query);
        return new Key(
                element(answer, "AccessKeyId"), element(answer, "SecretAccessKey"), element(answer, "SessionToken"));
    }

    static String element(FakeExchange answer, String name) {
        Matcher found = Pattern.compile("<" + name + ">([^<]*)").matcher(answer.text());
        assertThat(found.find()).as(answer.text()).isTrue();
        return found.group(1);
    }

    static String outcome(FakeExchange answer) {
        return answer.status() < 300 ? "ok" : element(answer, "Code");
    }
}
