package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.coffer.common.rpc.TestAuthority;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.http.FakeExchange;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class AdminAuditTest extends AdminFixture {
    @Test
    void aChangeIsRecordedAndAQuestionIsNot() {
        String id = run("POST", "/v1/accounts", "{\"name\":\"alice\",\"email\":\"a@example.com\"}")
                .headers()
                .first("x-amz-request-id");
        ok("GET", "/v1/accounts", "");
        refused(run("GET", "/v1/backup/schedule", ""), 404, "NoSuchSchedule");
        ok("POST", "/v1/protection/plan", "{}");
        unsigned("GET", "/metrics");

        assertThat(events).singleElement().satisfies(event -> {
            assertThat(event.operation()).isEqualTo("CreateAccount");
            assertThat(event.target()).isEqualTo("/v1/accounts");
            assertThat(event.details()).containsEntry("name", "alice").doesNotContainKey("email");
            assertThat(event.who().accessKey()).isEqualTo("ROOT");
            assertThat(event.requestId()).isEqualTo(id);
            assertThat(event.outcome()).isEqualTo(AuditEvent.Outcome.SUCCEEDED);
        });
    }

    @Test
    void aSecretInThePlaceOfAnotherStoresKeyIsNotRecorded() throws IOException {
        FakeExchange swapped;
        try (Socket refusing = new Socket()) {
            refusing.bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0));
            swapped = run("PUT", "/v1/remotes/west", """
                    {"endpoint":"http://127.0.0.1:%d","accessKey":"short-secret","secretKey":"KEY"}""".formatted(refusing.getLocalPort()));
        }

        refused(swapped, 502, "RemoteFailed");
        assertThat(events.getLast().details()).containsEntry("accessKey", "[hidden]");
        assertThat(events.toString()).doesNotContain("short-secret");
    }

    @Test
    void everyRefusalIsRecordedOnce() {
        unsigned("GET", "/v1/status");
        run("GET", "/v1/nothing", "");
        run("POST", "/v1/accounts", "{");
        run("POST", "/v1/backup/schedule/run", "");
        secretKey = "wrong";
        run("DELETE", "/v1/accounts/alice", "");

        assertThat(events)
                .extracting(AuditEvent::operation, AuditEvent::code)
                .containsExactly(
                        tuple("GetStatus", "AccessDenied"),
                        tuple("GET", "NoSuchPath"),
                        tuple("CreateAccount", "InvalidArgument"),
                        tuple("RunBackupSchedule", "NoSuchSchedule"),
                        tuple("DeleteAccount", "SignatureDoesNotMatch"));
    }

    @Test
    void noSecretIsRecordedWhereverItIsSent() {
        authority = Optional.of(new TestAuthority().authority().certificate());
        String token =
                ok("POST", "/v1/tokens", "{\"role\":\"gateway\"}").get("token").asString();
        JsonNode key = ok("POST", "/v1/keys", "{\"account\":\"root\"}");
        String secret = key.get("secretKey").asString();
        run("DELETE", "/v1/tokens/" + token, "");
        run("DELETE", "/v1/keys/" + secret, "");
        run(
                "POST",
                "/v1/backup",
                "{\"location\":\"s3://b/p\",\"secretKey\":\"" + secret + "\",\"key\":\"" + secret + "\"}");

        assertThat(events).hasSize(5);
        assertThat(events.get(1).details())
                .containsEntry("accessKey", key.get("accessKey").asString());
        assertThat(events.toString()).doesNotContain(secret, token.substring(token.indexOf('.')));
    }

    @Test
    void documentsAndSwitchesAreRecorded() {
        String policy = "{\"Statement\":[{\"Sid\":\"a\",\"Effect\":\"Allow\",\"Action\":\"s3:*\","
                + "\"Resource\":[\"arn:aws:s3:::b//\",\"arn:aws:s3:::c@\"]}]}";
        ok("POST", "/v1/accounts/root/policies", "{\"name\":\"p\",\"document\":" + policy + "}");
        run("PUT", "/v1/accounts/root/policies/p", "{\"document\":" + policy + "}");
        ok("POST", "/v1/keys", "{\"account\":\"root\",\"policy\":" + policy + "}");
        assertThat(events)
                .hasSize(3)
                .allSatisfy(event -> assertThat(event.details()).containsEntry("document", policy));

        ok("PATCH", "/v1/profile", "{\"switches\":{\"s3.sigv2\":\"true\"}}");
        assertThat(events.getLast().details()).containsEntry("switches.s3.sigv2", "true");
    }
}
