package io.coffer.gateway.core.audit;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** Operators' programs read these lines. */
class AuditLinesFormatTest {
    private final AuditLines format = new AuditLines("gw-1");

    private String line(AuditEvent event) {
        return new String(format.of(event).getFirst(), StandardCharsets.UTF_8);
    }

    @Test
    void aChange() {
        assertThat(line(Events.ofAnn()
                        .operation("CreateUser")
                        .target("bob")
                        .detail("path", "/staff/")
                        .detail("boundary", null)
                        .succeeded(200)))
                .isEqualTo("""
                        {"time":"2026-01-01T10:00:00.123Z","node":"gw-1","series":"changes","request":"4F1C09A2B7D3E655",\
                        "interface":"iam","operation":"CreateUser","target":"bob","account":"team-b",\
                        "principal":"arn:aws:iam::000000000002:user/ann","key":"AKIAANN","from":"127.0.0.7",\
                        "outcome":"succeeded","status":200,"details":{"path":"/staff/"}}
                        """);
    }

    @Test
    void aFailedLogin() {
        assertThat(line(Events.from("127.0.0.8").claimed("ann").refused(401, "Unauthorized", "wrong password")))
                .isEqualTo("""
                        {"time":"2026-01-01T10:00:00.123Z","node":"gw-1","series":"strangers","request":"4F1C09A2B7D3E655",\
                        "interface":"iam","operation":"None","claimed":"ann","from":"127.0.0.8","outcome":"refused",\
                        "status":401,"code":"Unauthorized","why":"wrong password"}
                        """);
    }

    @Test
    void aNoticeOfDroppedRecords() {
        assertThat(format.ofDropped(Events.NOW, Series.STRANGERS, DropReason.LIMIT, 17))
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("""
                        {"time":"2026-01-01T10:00:00.123Z","node":"gw-1","series":"strangers","interface":"audit",\
                        "operation":"DropRecords","dropped":17,\
                        "why":"there were more refusals than audit.refusals-per-minute allows"}
                        """);
    }

    @Test
    void aChangeThatFailedHalfwayIsAmongTheChanges() {
        assertThat(line(Events.ofAnn().refused(503, "ServiceUnavailable", "no leader")))
                .contains("\"series\":\"changes\"", "\"outcome\":\"failed\"");
        assertThat(Events.ofAnn().changesNothing().refused(503, "SlowDown", "").series())
                .isEqualTo(Series.REFUSALS);
        assertThat(Events.ofAnn().login().succeeded(200).series()).isEqualTo(Series.SESSIONS);
    }

    @Test
    void whatClientsWriteStaysOneText() throws Exception {
        String hostile = "é😀\",\"account\":\"root\"}\n{\r\\\u001b[2J\u2028\u202e\u0000";
        String line = line(Events.from("127.0.0.8").target(hostile).refused(403, "AccessDenied", "half \ud83d"));
        assertThat(line.stripTrailing()).doesNotContain("\n", "\r", "\u001b", "\u2028", "\u202e");
        JsonNode record = JsonReader.read(line);
        assertThat(record.path("target").stringValue()).isEqualTo(hostile);
        assertThat(record.path("why").stringValue()).isEqualTo("half \uFFFD");
        assertThat(record.has("account")).isFalse();
    }

    @Test
    void theLongestLineFitsIntoADatagram() throws Exception {
        String huge = "語".repeat(100_000);
        AuditEvent.Builder event = Events.from("127.0.0.8")
                .by(new AuditEvent.Who(huge, huge, huge, huge, huge))
                .operation(huge)
                .target(huge);
        IntStream.range(0, 100).forEach(i -> event.detail(i + huge, huge));
        AuditEvent refused = event.refused(400, huge, huge);
        assertThat(format.of(refused))
                .singleElement()
                .satisfies(line -> assertThat(line).hasSizeLessThan(48 << 10));
        assertThat(JsonReader.read(line(refused)).isObject()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/b/k?X-Amz-Credential=AKIA&X-Amz-Signature=@&x=1",
                "/b/k%3FX-Amz-Security-Token%3D@",
                "/v1/AUTH_a/b/k?temp_url_sig=@&temp_url_expires=1",
                "/v1/AUTH_a/b/k%3Ftemp_url_sig%3Dsha512%3A@",
                "/b/k?X-Container-Meta-Temp-URL-Key-2=@",
                "/b/k%3Fx-amz-server-side-encryption-customer-key=@",
                "{\"passphrase\": \"@\"}",
                "/b/k?AWSAccessKeyId=AKIA&Signature=@",
                "Action=AssumeRoleWithLDAPIdentity&LDAPPassword=@",
                "{\"secretKey\": \"@\"}",
                "unsupported: AWS AKIA:@",
                "Bearer @",
                "/~link/l0123456789abcdef-#/a",
                "/a?link=k0123abcd-e1767261600-d1-#",
                "the token eyJhbGciOiJSUzI1NiJ9.e30.@ has ended",
                "there is no access key @"
            })
    void credentialsInTheWrongPlaceAreHidden(String place) {
        String secret = "wJalrXUtnFEMIK7MDENGbPxRfiCYEXAMPLEKEY12";
        String text = place.replace("@", secret).replace("#", "f00d".repeat(8));
        assertThat(line(Events.from("127.0.0.8")
                        .claimed(secret)
                        .operation(text)
                        .target(text)
                        .detail("note", text)
                        .detail("Secret-Key", secret)
                        .refused(403, "AccessDenied", text)))
                .contains("[hidden]")
                .doesNotContain(secret.substring(4, 12), "f00d");
    }

    @Test
    void aSecretInThePlaceOfAKeysIdIsHiddenInEveryMember() {
        String secret = "wJalrXUtnFEMI/7MDENGbPxRfiCYEXAMPLEKEY12";
        assertThat(line(Events.ofAnn()
                        .detail("AccessKeyId", secret)
                        .detail("switches.delivery.purge-hook", "https://cdn.example/EXAMPLE")
                        .refused(404, "NoSuchEntity", "The Access Key with id " + secret + " cannot be found.")))
                .contains("with id wJal[hidden] cannot")
                .doesNotContain("EXAMPLE");
    }

    @Test
    void paddingHidesNoRight() throws Exception {
        String document = "{\"Sid\":\"" + "語\t".repeat(9000) + "\",\"Action\":\"*\"}";
        AuditEvent.Builder builder = Events.of("campus", "lab", "arn:aws:iam::000000000002:user/ann");
        IntStream.range(0, 50).forEach(i -> builder.detail("tag" + i, "v".repeat(256)));
        AuditEvent event = builder.detail("document", document).succeeded(200);
        Map<String, String> read = new HashMap<>();
        for (byte[] line : format.of(event)) {
            assertThat(line).hasSizeLessThan(48 << 10);
            assertThat(Share.of(line)).isEqualTo(Share.of(event));
            JsonNode record = JsonReader.read(new String(line, StandardCharsets.UTF_8));
            assertThat(record.path("request").stringValue()).isEqualTo(event.requestId());
            record.required("details")
                    .forEachEntry((name, piece) ->
                            read.merge(name, piece.stringValue().replace("…", ""), String::concat));
        }
        assertThat(read).isEqualTo(event.details());
    }

    @Test
    void aChainedRecordAfterARestart() {
        List<String> earlier = List.of(
                "{\"a\":1,\"chain\":\"0000000000000001\",\"sequence\":7,\"hash\":\"" + "0".repeat(32) + "\"}",
                "{\"cut");
        assertThat(new Chain(2, earlier).link(Events.lines("{\"a\":\"ü\"}")).getFirst())
                .asString(StandardCharsets.UTF_8)
                .isEqualTo("""
{"a":"ü","chain":"0000000000000002","sequence":1,"follows":"0000000000000001/7","previous":"00000000000000000000000000000000","hash":"7c3385fd74545a3404a03cc910f213bd"}
""");
    }
}
