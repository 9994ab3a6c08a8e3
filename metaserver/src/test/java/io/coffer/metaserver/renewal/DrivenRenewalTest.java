package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DrivenRenewalTest {
    @Test
    void noStepIsSkippedAndNoNodeGetsASecondKey() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(0)) {
            SimulatedNode driver = cluster.trusted.getFirst();
            cluster.begin(driver, Renewal.Scope.CLUSTER);
            cluster.stopBefore = RenewalStep.PRESENT;
            cluster.runUntil(() -> cluster.stored().step() == RenewalStep.PRESENT);
            DrivenRenewal driven =
                    DrivenRenewal.load(driver.keys, new SecureRandom()).orElseThrow();
            Renewal now = driven.renewal();
            Renewal.Member changed = new Renewal.Member(driver.id, "", "another", false);

            assertThatThrownBy(() -> driven.with(now.advanced(0).advanced(0)))
                    .hasMessage("a renewal cannot go from PRESENT to DISTRUST");
            assertThatThrownBy(() -> driven.with(now.with(List.of(changed), "")))
                    .hasMessageContaining("would get a second key");
        }
    }

    @Test
    void eachStepOverwritesTheFormerFileWithTheNewKeys() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(0)) {
            SimulatedNode driver = cluster.trusted.getFirst();
            cluster.begin(driver, Renewal.Scope.CLUSTER);
            cluster.stopBefore = RenewalStep.PRESENT;
            cluster.runUntil(() -> cluster.stored().step() == RenewalStep.PRESENT);
            try (StorageFile former = driver.keys.open(DrivenRenewal.FILE, OpenMode.READ)) {
                DrivenRenewal.load(driver.keys, new SecureRandom())
                        .orElseThrow()
                        .save(driver.keys);
                ByteBuffer content = ByteBuffer.allocate((int) former.size());
                former.readFully(content, 0);
                assertThat(content.array()).containsOnly(0);
            }
        }
    }
}
