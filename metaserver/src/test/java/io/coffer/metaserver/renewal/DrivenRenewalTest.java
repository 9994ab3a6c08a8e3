package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalDesk;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.suite.ProcessorTime;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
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

    @Test
    void theCheckOfTheKeysCostsTheSameForEachNodeOfALargeCluster() throws Exception {
        long large = costOfChecks(4000, 1);
        assertThat(large).isLessThan(10 * costOfChecks(40, 100));
    }

    private static long costOfChecks(int nodes, int checks) throws Exception {
        SecureRandom random = new SecureRandom();
        UUID id = new UUID(1, 1);
        List<Renewal.Member> members = IntStream.range(0, nodes)
                .mapToObj(i -> new Renewal.Member(new NodeId(new UUID(2, i)), "", "key", false))
                .toList();
        Renewal renewal =
                new Renewal(id, Renewal.Scope.CLUSTER, new NodeId(id), "", members, RenewalStep.TRUST, "", 1, 1, 0);
        DrivenRenewal driven = new DrivenRenewal(
                new RenewalDesk.Prepared(renewal, "", "", ""),
                CertificateAuthority.make(new ClusterId(id), Instant.EPOCH, random),
                ClusterKey.make(random));
        return ProcessorTime.of(20, _ -> {
            for (int i = 0; i < checks; i++) {
                var _ = driven.with(renewal);
            }
        });
    }
}
