package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways.Client;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The alarm about unusual losses in a backup target with versions, where a loss may only hide its version. */
final class VersionedLossesTest extends RecoveryFixture {
    private Client veeam;

    @BeforeEach
    void makeTarget() {
        call(operator, "POST backup-target-bounds");
        veeam = target("vault", "veeam");
    }

    @Test
    void theCheckpointsOfANewTargetRaiseNothing() throws Exception {
        for (int run = 0; run < 12; run++) {
            for (int block = 0; block < 15; block++) {
                veeam.ok("PUT", "/vault/block" + run + "-" + block, "b".repeat(2000));
            }
            veeam.ok("PUT", "/vault/checkpoint", "c".repeat(2000));
            gateways.pass(Duration.ofSeconds(10));
        }
        assertThat(alarms("UNUSUAL_LOSSES")).isEmpty();
    }

    @Test
    void lossesSoonAfterAnAcknowledgementAreAnnouncedAsANewAlarm() throws Exception {
        IntStream.range(0, 60).forEach(i -> veeam.ok("PUT", "/vault/block" + i, "good"));
        gateways.pass(Duration.ofHours(3));
        IntStream.range(0, 30).forEach(i -> veeam.ok("DELETE", "/vault/block" + i, ""));
        assertThat(alarms("UNUSUAL_LOSSES")).singleElement().asString().doesNotContain("again");
        call(operator, "POST buckets/vault/acknowledge");
        gateways.pass(Duration.ofMinutes(2));
        IntStream.range(30, 60).forEach(i -> veeam.ok("DELETE", "/vault/block" + i, ""));
        assertThat(alarms("UNUSUAL_LOSSES"))
                .singleElement()
                .asString()
                .matches("bucket vault at .*, and again after .*: The bucket has lost .*");
    }
}
