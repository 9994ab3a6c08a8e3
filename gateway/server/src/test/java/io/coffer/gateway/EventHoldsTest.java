package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The requests of event holds, with a clock that the test moves. */
@Tag(Suite.FEATURES)
final class EventHoldsTest {
    private static final String PREFIX = "x-amz-object-lock-";
    private static final String HELD = "mode=COMPLIANCE event-hold=ON event-hold-duration-days=30";
    private static final String ON = "<EventHold>ON</EventHold><EventHoldDuration><Years>1</Years></EventHoldDuration>";
    private static final String OFF = "<EventHold>OFF</EventHold>";
    private static final String DEFAULT =
            "<Mode>COMPLIANCE</Mode><DefaultEventHold><Years>2</Years></DefaultEventHold>";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");

    @BeforeEach
    void createBucket() {
        owner.ok("PUT", "/vault", "", "x-amz-bucket-object-lock-enabled", "true");
    }

    /** Turns {@code mode=COMPLIANCE} into a header and its value. */
    private static String[] headers(String lock) {
        return (PREFIX + lock.replace(" ", "=" + PREFIX)).split("=", -1);
    }

    private static FakeExchange retain(MemoryGateways.Client client, String hold) {
        return client.send("PUT", "/vault/k?retention", "<Retention><Mode>COMPLIANCE</Mode>" + hold + "</Retention>");
    }

    private FakeExchange setDefault(String retention) {
        return owner.send(
                "PUT",
                "/vault?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention>"
                        + retention + "</DefaultRetention></Rule></ObjectLockConfiguration>");
    }

    private static List<String> shown(MemoryGateways.Client client) {
        return StreamSupport.stream(client.ok("HEAD", "/vault/k", "").headers().spliterator(), false)
                .filter(line -> line.name().startsWith(PREFIX))
                .map(line -> line.name().substring(PREFIX.length()) + "=" + line.value())
                .toList();
    }

    private static void assertRefused(FakeExchange answer, int status, String code) {
        assertThat(answer.text()).contains("<Code>" + code + "</Code>");
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    @Tag(Suite.CI)
    void theDateMovesUntilTheRelease() {
        owner.ok("PUT", "/vault/k", "x", headers(HELD));
        store.pass(Duration.ofDays(100));
        String date = "retain-until-date=" + Instant.ofEpochMilli(store.now()).plus(Duration.ofDays(30));
        assertThat(shown(owner))
                .containsExactlyInAnyOrder("mode=COMPLIANCE", date, "event-hold=ON", "event-hold-duration-days=30");
        assertThat(owner.ok("GET", "/vault/k?retention", "").text())
                .contains(
                        "<RetainUntilDate>2027-07-17T23:50:00",
                        "<EventHold>ON</EventHold><EventHoldDuration><Days>30</Days>");

        assertThat(retain(owner, OFF).status()).isEqualTo(200);
        store.pass(Duration.ofDays(10));

        assertThat(shown(owner)).containsExactlyInAnyOrder("mode=COMPLIANCE", date, "event-hold=OFF");
        assertThat(owner.ok("GET", "/vault/k?retention", "").text())
                .contains(OFF)
                .doesNotContain("Duration");
        assertRefused(retain(owner, OFF), 400, "InvalidArgument");
    }

    @Test
    void aDefaultIsKeptAndApplied() {
        assertRefused(setDefault("<Mode>COMPLIANCE</Mode><DefaultEventHold/>"), 400, "MalformedXML");
        assertThat(setDefault(DEFAULT).status()).isEqualTo(200);
        assertThat(owner.ok("GET", "/vault?object-lock", "").text())
                .contains("<DefaultRetention>" + DEFAULT + "</DefaultRetention>");
        owner.ok("PUT", "/vault/k", "x");
        assertThat(shown(owner)).contains("retain-until-date=2029-03-09T23:50:00Z", "event-hold-duration-years=2");
    }

    @Test
    void aBucketPolicyTakesTheirConditionKeys() {
        String policy = """
                {"Version":"2012-10-17","Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:PutObjectRetention",
                "Resource":"arn:aws:s3:::vault/*","Condition":{"StringEquals":{"s3:object-lock-event-hold":"OFF"}}}]}""";
        owner.ok("PUT", "/vault?policy", policy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            400 | event-hold=ON event-hold-duration-days=1
            400 | mode=COMPLIANCE event-hold=ON
            400 | mode=COMPLIANCE event-hold=on event-hold-duration-days=1
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-days=1 event-hold-duration-years=0
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-days=36501
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-years=101
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-days=0
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-days=x
            400 | mode=COMPLIANCE event-hold=ON event-hold-duration-days=1 retain-until-date=2001-01-01T00:00:00Z
            400 | mode=COMPLIANCE event-hold=OFF
            400 | mode=COMPLIANCE retain-until-date=2100-01-01T00:00:00Z event-hold=OFF event-hold-duration-days=1
            400 | mode=COMPLIANCE retain-until-date=2100-01-01T00:00:00Z event-hold-duration-days=1
            501 | mode=COMPLIANCE retain-until-date=2100-01-01T00:00:00Z event-hold-duration-months=1
            """)
    void badHeadersStoreNothing(int status, String lock) {
        assertRefused(
                owner.send("PUT", "/vault/k", "x", headers(lock)),
                status,
                status == 400 ? "InvalidArgument" : "NotImplemented");
        assertThat(owner.send("HEAD", "/vault/k", "").status()).isEqualTo(404);
    }

    @Test
    void badDocumentsChangeNothing() {
        owner.ok("PUT", "/vault/k", "x");
        for (String hold : List.of(
                "<EventHold>ON</EventHold>",
                "<EventHold>MAYBE</EventHold>",
                ON.replace("ON", "OFF"),
                ON.replace("<EventHold>ON</EventHold>", ""),
                ON.replace("1", "101"),
                ON.replace("Years", "Months"),
                ON.replace("<Years>", "<Days>1</Days><Years>"))) {
            assertRefused(retain(owner, hold), 400, "MalformedXML");
        }
        assertRefused(
                owner.send("PUT", "/vault/k?retention", "<Retention>" + ON + "</Retention>"), 400, "MalformedXML");
        assertThat(owner.send("PUT", "/vault/k?retention", "<Retention>" + OFF + "</Retention>")
                        .text())
                .contains("needs the Mode");
        assertThat(retain(owner, "<EventHold>off</EventHold>").text()).contains("EventHold must be ON or OFF");
        assertThat(shown(owner)).isEmpty();
    }

    @Test
    @Tag(Suite.CI)
    void permissionsAndConditionsApply() throws RequestException {
        MemoryGateways.Client writer =
                limited("{'Effect':'Allow','Action':['s3:PutObject','s3:GetObject'],'Resource':'*'}");
        MemoryGateways.Client keeper = limited("""
                {'Effect':'Allow','Action':'s3:*','Resource':'*'},
                {'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'StringEquals':{'s3:object-lock-event-hold':'OFF'}}},
                {'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'NumericGreaterThan':{'s3:object-lock-event-hold-duration-days':365}}}""");

        assertRefused(writer.send("PUT", "/vault/k", "x", headers(HELD)), 403, "AccessDenied");
        assertRefused(keeper.send("PUT", "/vault/k", "x", headers(HELD.replace("30", "+366"))), 403, "AccessDenied");
        keeper.ok("PUT", "/vault/k", "x", headers(HELD));
        assertThat(retain(keeper, ON).status()).isEqualTo(200);
        assertRefused(retain(keeper, ON.replace("1", "2")), 403, "AccessDenied");
        assertRefused(retain(keeper, OFF), 403, "AccessDenied");

        assertThat(shown(keeper)).contains("event-hold-duration-years=1");
        assertThat(shown(writer)).isEmpty();
    }

    private MemoryGateways.Client limited(String statements) throws RequestException {
        return owner.limitedTo(("{'Version':'2012-10-17','Statement':[" + statements + "]}").replace('\'', '"'));
    }
}
