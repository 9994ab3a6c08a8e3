package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.rewrite.ReencryptionProgress;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.gateway.feature.health.secrecy.ReencryptionStatus;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class ReencryptionRoutesTest extends ActsFixture {
    private String state() {
        return call("GET secrets/reencrypt").path("state").asString();
    }

    private String statusLine() {
        return call("GET encryption").path("summary").asString();
    }

    @Test
    void aRequestNeedsARenewalAndShowsInTheStatus() throws Exception {
        refused(send("POST secrets/reencrypt"), 409, "NotRenewed");
        Renewal done = new Renewal(
                new UUID(1, 1),
                Renewal.Scope.SINGLE_NODE,
                new NodeId(new UUID(1, 2)),
                "",
                List.of(),
                RenewalStep.DONE,
                "",
                now,
                now,
                now);
        group.given().document(ValueNames.RENEWAL, done.encode());
        group.given()
                .object(
                        group.given().bucket("old", new AccountId("000000000007")),
                        "k",
                        new Payload.Inline(ByteBuffer.allocate(1), Seal.derived(1, 1)),
                        ObjectAttributes.EMPTY.withEncryption(Encryption.STORE_KEY));
        assertThat(state()).isEqualTo("NOT_ASKED");
        assertThat(statusLine()).doesNotContain("data keys");

        assertThat(call("POST secrets/reencrypt").path("state").asString()).isEqualTo("RUNNING");
        assertThat(statusLine()).contains("old objects are getting new data keys");
        call("POST jobs/encryption/pause");
        assertThat(statusLine()).endsWith("but the job is paused");
        assertThat(call("GET health").toString()).contains("ENCRYPTION_STALLED", "keep their former data keys");
    }

    @Test
    void bytesInTiersKeepTheWorkFromBeingDone() {
        assertThat(new ReencryptionStatus(new ReencryptionProgress(1, 2, 9, 9, 5, ""), false).state())
                .isEqualTo(ReencryptionStatus.State.LEFT_IN_TIERS);
        assertThat(new ReencryptionStatus(new ReencryptionProgress(1, 2, 9, 9, 0, ""), false).state())
                .isEqualTo(ReencryptionStatus.State.DONE);
    }
}
