package io.coffer.gateway.api.iam.query;

import static io.coffer.gateway.api.iam.query.QueryClient.FORM;
import static io.coffer.gateway.api.iam.query.QueryClient.first;
import static io.coffer.gateway.api.iam.query.QueryClient.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.seal.ClusterKey;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.access.auth.ClusterCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.access.auth.SecretSealer;
import io.coffer.gateway.access.identity.AccountKeys;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.RequestIds;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.api.iam.query.QueryClient.Key;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.Series;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.FrontEnd;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestHead;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QueryServiceTest {
    private static final Key KEY = new Key("ROOT", "root-secret");

    private long now = 1_700_000_000_000L;
    private final InstantSource clock = () -> Instant.ofEpochMilli(now);
    private final Random random = new Random(1);

    @AutoClose
    private final MemoryMetadata group = new MemoryMetadata(() -> now).upgraded();

    private final MetadataService metadata = new MetadataService(group, clock, () -> random, Duration.ofSeconds(1));
    private final SecretSealer sealer =
            new SecretSealer(ClusterKey.make(new SecureRandom()).sealer(new SecureRandom()));
    private final List<AuditEvent> events = new ArrayList<>();
    private final List<Exchange> passedOn = new ArrayList<>();
    private final ExchangeHandler handler = FrontEnd.when(
                    RequestHead::isAtRoot,
                    new QueryService(
                            new QueryService.Dependencies(
                                    new RequestIds(clock, () -> random),
                                    new Authenticator(
                                            AuthSettings.DEFAULT.ofAdmin(QueryService.SIGNING_SERVICES),
                                            new ClusterCredentials(metadata, sealer, clock)),
                                    events::add,
                                    clock,
                                    TestShares.standard()),
                            List.of(
                                    QueryApi.iam(List.of(
                                            QueryAction.reading("Echo", QueryServiceTest::echo),
                                            QueryAction.changing("Change", call -> QueryResult.NONE),
                                            QueryAction.reading("Stumble", call -> {
                                                throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
                                            }),
                                            QueryAction.changing("Break", call -> {
                                                throw new IllegalStateException("a detail for the log");
                                            }))),
                                    QueryApi.sts(List.of(QueryAction.login("LogIn", QueryServiceTest::echo))))))
            .before(passedOn::add);
    private final QueryClient client = new QueryClient(handler, clock, "iam");

    private static QueryResult echo(QueryCall call) throws RequestException {
        String text = call.parameters().required("Text");
        return xml -> xml.element("Text", text);
    }

    @BeforeEach
    void makeRoot() throws Exception {
        AccountId root = new AccountId("000000000001");
        group.given().account(new Account(root, "f".repeat(64), "root", "", true, true, 0));
        new AccountKeys(metadata, sealer, new SecureRandom()).ensureRootKey(root, KEY.id(), KEY.secret());
    }

    @Test
    void anAnswerHasAmazonsFrameAndKeepsTextAsText() {
        FakeExchange answer = client.call(KEY, "Echo", "Text", "<a> & é");

        assertThat(answer.text())
                .endsWith("<EchoResponse xmlns=\"https://iam.amazonaws.com/doc/2010-05-08/\"><EchoResult>"
                        + "<Text>&lt;a&gt; &amp; é</Text></EchoResult><ResponseMetadata><RequestId>"
                        + answer.headers().first("x-amzn-RequestId")
                        + "</RequestId></ResponseMetadata></EchoResponse>");
        assertThat(client.call(KEY, "Change").text()).doesNotContain("ChangeResult");
    }

    @Test
    void anErrorIsInTheNamespaceOfItsService() {
        assertThat(client.call(null, "LogIn").text())
                .contains(
                        "<ErrorResponse xmlns=\"https://sts.amazonaws.com/doc/2011-06-15/\"><Error><Type>Sender</Type>"
                                + "<Code>ValidationError</Code><Message>");
        assertThat(client.call(KEY, "Break").text())
                .contains("<Type>Receiver</Type><Code>InternalFailure</Code>")
                .doesNotContain("a detail");
    }

    @Test
    void onlyAChangeThatFailsIsRecordedAmongTheChanges() {
        client.call(KEY, "Stumble");
        client.call(KEY, "Break");

        assertThat(events).extracting(AuditEvent::series).containsExactly(Series.REFUSALS, Series.CHANGES);
    }

    @Test
    void parametersMayComeInTheQuery() {
        String target = "/?Action=Echo&Version=2010-05-08&Text=a%20b";
        Headers signed = client.signed(KEY, "GET", target, "");

        assertThat(first(client.send("GET", target.replace("%20", "+"), signed, ""), "Text"))
                .isEqualTo("a b");
        assertThat(first(client.send("POST", "/?Action=LogIn&Text=c", Headers.EMPTY, ""), "Text"))
                .isEqualTo("c");
    }

    @Test
    void whatIsWrongWithASignatureIsToldInTheCodesOfIam() {
        assertThat(outcome(client.call(null, "Change"))).isEqualTo("403 MissingAuthenticationToken");
        assertThat(outcome(client.call(new Key("NOBODY", "x"), "Change"))).isEqualTo("403 InvalidClientTokenId");
        assertThat(outcome(client.call(new Key(KEY.id(), "x"), "Change"))).isEqualTo("403 SignatureDoesNotMatch");
        assertThat(outcome(client.call(new Key(KEY.id(), KEY.secret(), "token"), "Change")))
                .isEqualTo("403 InvalidClientTokenId");
        assertThat(outcome(new QueryClient(handler, clock, "s3").call(KEY, "Change")))
                .isEqualTo("400 IncompleteSignature");

        Headers old = client.signed(KEY, "POST", "/", "Action=Change");
        now += Duration.ofMinutes(16).toMillis();
        assertThat(outcome(client.send("POST", "/", old, "Action=Change"))).isEqualTo("403 SignatureDoesNotMatch");
    }

    @Test
    void aSignatureHoldsOnlyForItsBody() throws Exception {
        Headers forAnother = client.signed(KEY, "POST", "/", "Action=Echo");
        Headers forAny = new RequestSigner(KEY.id(), Secret.of(KEY.secret()), "us-east-1", "iam")
                .sign(Request.parse("POST", "/", FORM, null), RequestSigner.UNSIGNED_PAYLOAD, now)
                .headers();

        assertThat(outcome(client.send("POST", "/", forAnother, "Action=Change")))
                .isEqualTo("403 SignatureDoesNotMatch");
        assertThat(outcome(client.send("POST", "/", forAny, "Action=Change"))).isEqualTo("403 SignatureDoesNotMatch");
    }

    @Test
    void unknownActionsVersionsAndLongBodiesAreRefused() {
        assertThat(outcome(client.call(KEY, "Dance"))).isEqualTo("400 InvalidAction");
        assertThat(outcome(client.call(KEY, "Change", "Version", "2011-06-15"))).isEqualTo("400 InvalidAction");

        FakeExchange tooLong = client.call(null, "LogIn", "Text", "x".repeat(FormBodies.MAX_BODY_BYTES));
        assertThat(outcome(tooLong)).isEqualTo("400 ValidationError");
        assertThat(tooLong.bodyRead()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /",
        "GET, /?Action=Echo",
        "GET, /?prefix=Action%3DEcho&list-type=2",
        "GET, /bucket?Action=Echo&Version=2010-05-08",
        "PUT, /?Action=Echo&Version=2010-05-08",
        "POST, /?delete",
        "POST, /bucket",
        "POST, /"
    })
    void otherRequestsArePassedOn(String method, String target) {
        FakeExchange exchange = client.send(method, target, FORM, "key=value");

        assertThat(passedOn).containsExactly(exchange);
        assertThat(events).isEmpty();
    }

    @Test
    void aListingThatIsSignedForS3IsPassedOnWhateverItsParameters() {
        String target = "/?Action=Echo&Version=2010-05-08";
        client.send("GET", target, new QueryClient(handler, clock, "s3").signed(KEY, "GET", target, ""), "");

        assertThat(passedOn).hasSize(1);
    }

    @Test
    void changesAndRefusalsAreAudited() {
        client.call(KEY, "Echo", "Text", "read");
        client.call(KEY, "Change");
        client.call(new Key(KEY.id(), "wrong"), "Echo");
        client.call(null, "LogIn");

        assertThat(events)
                .extracting(
                        AuditEvent::api,
                        AuditEvent::operation,
                        AuditEvent::code,
                        event -> event.who().account())
                .containsExactly(
                        tuple(AuditEvent.Api.IAM, "Change", "", "root"),
                        tuple(AuditEvent.Api.IAM, "Echo", "SignatureDoesNotMatch", ""),
                        tuple(AuditEvent.Api.STS, "LogIn", "ValidationError", ""));
        assertThat(events.get(1).who().claimed()).isEqualTo(KEY.id());
    }
}
