package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.http.FakeExchange;
import org.junit.jupiter.api.BeforeEach;

/** A cluster of the newest version with the full operators {@code ann} and {@code bob}. */
abstract class OperatorsFixture extends TenantsFixture {
    Key ann;
    Key bob;

    @BeforeEach
    void makeOperators() {
        now += 60_000;
        ann = user("root", "ann", "full");
        bob = user("root", "bob", "full");
    }

    void requireApprovals() {
        call("PATCH safeguards {'approvals':true}");
        use(ann);
    }

    /** Sends a request that needs approval, and returns the id of that. */
    String ask(String request) {
        return idIn(send(request));
    }

    static String idIn(FakeExchange refusal) {
        assertThat(refusal.text()).contains("ApprovalRequired");
        assertThat(refusal.status()).isEqualTo(403);
        return refusal.text().replaceFirst("(?s).* request ([0-9a-f]{10})\\..*", "$1");
    }

    String stateOf(String id) {
        return call("GET approvals/" + id).path("state").asString();
    }

    /** Sends one request with another key. */
    FakeExchange as(Key key, String request) {
        Key own = new Key(accessKey, secretKey, sessionToken);
        use(key);
        FakeExchange answer = send(request);
        use(own);
        return answer;
    }

    void approve(Key approver, String id) {
        FakeExchange answer = as(approver, "POST approvals/" + id + "/approve");
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
    }
}
