package io.coffer.it;

import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.util.Iterator;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** A new device of a store's signer. Its recovery codes spare a test the 30 seconds between two codes. */
public record EnrolledDevice(Store store, String serial, Iterator<JsonNode> codes, JsonNode session) {
    public static EnrolledDevice of(Store store) {
        JsonNode pending = JsonMapper.shared()
                .readTree(store.admin("POST", "/v1/second-factor").send().text());
        String code = new TotpSecret(pending.required("seed").asString())
                .code(System.currentTimeMillis() / TotpSecret.STEP_MILLIS);
        JsonNode enabled = JsonMapper.shared()
                .readTree(store.admin("POST", "/v1/second-factor/enable")
                        .body("{\"code\": \"" + code + "\"}")
                        .send()
                        .text());
        return new EnrolledDevice(
                store,
                pending.required("serial").asString(),
                enabled.required("recoveryCodes").iterator(),
                enabled.required("session"));
    }

    String code() {
        return codes.next().asString();
    }

    /** A new value for {@code x-amz-mfa}. */
    String header() {
        return serial + ' ' + code();
    }

    /** Calls the admin API in a session that has passed the second factor. */
    RawResponse admin(String method, String target, Map<String, ?> body) {
        try (Store passed = new Store(
                store.endpoint(),
                store.adminEndpoint(),
                session.required("accessKey").asString(),
                session.required("secretKey").asString())) {
            return passed.admin(method, target)
                    .header(
                            "x-amz-security-token",
                            session.required("sessionToken").asString())
                    .body(JsonMapper.shared().writeValueAsString(body))
                    .send();
        }
    }
}
