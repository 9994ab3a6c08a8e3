package io.coffer.metaserver.renewal;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.Node;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.Renewal.Scope;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Renewals under power cuts at any write, lost calls and answers, and work that fails, beside an intruder who has the former authority and claims
 * to be the trusted nodes. Any two trusted nodes always trust each other and open each other's secrets, the intruder gets neither a certificate nor
 * the key, and every renewal that is not replaced finishes.
 */
@Tag(Suite.STORAGE)
final class RenewalSim {
    private static final String INTRUDER = "10.9.9.9";

    @ParameterizedTest
    @EnumSource(
            value = RenewalStep.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"PREPARED", "DONE"})
    void itGoesOnAfterAllNodesAreKilledInAStep(RenewalStep step) throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(step.ordinal())) {
            cluster.begin(cluster.trusted.getFirst(), Scope.CLUSTER);

            cluster.stopBefore = step;
            cluster.runUntil(() -> cluster.stored().step() == step);
            for (SimulatedNode node : cluster.trusted) {
                node.restart();
            }
            cluster.stopBefore = null;
            for (int turns = 0; turns < 8; turns++) {
                cluster.turn();
            }
            for (SimulatedNode node : cluster.trusted) {
                node.restart();
            }
            cluster.finish();
        }
    }

    @Test
    @Tag(Suite.QUICK)
    void itFinishesUnderFaultsBesideAnIntruder() {
        Seeds.simulate("RenewalSim", 60, seed -> {
            try (SimulatedCluster cluster = new SimulatedCluster(seed)) {
                for (SimulatedNode real : List.of(cluster.trusted.getFirst(), cluster.any(cluster.trusted))) {
                    cluster.strangers.add(new SimulatedNode(cluster, real.id, real.role, INTRUDER));
                }
                cluster.failures = cluster.random.nextDouble(0.15);
                for (int renewals = 1 + cluster.random.nextInt(3); renewals > 0; renewals--) {
                    if (cluster.trusted.size() > 6 && cluster.random.nextInt(4) == 0) {
                        leaveOut(cluster, cluster.any(cluster.trusted).host);
                    }
                    cluster.begin(anyMetaserver(cluster), Scope.CLUSTER);
                    for (int turns = cluster.random.nextInt(700); turns > 0; turns--) {
                        if (cluster.random.nextInt(12) == 0) {
                            SimulatedNode node = cluster.any(cluster.trusted);
                            node.keys.powerOffAtOperation(node.keys.operations() + 1 + cluster.random.nextInt(12));
                        }
                        cluster.turn();
                    }
                }
                cluster.finish();
            }
        });
    }

    @Test
    @Tag(Suite.QUICK)
    void anExpiringAuthorityIsRenewedWithoutTheOtherSecrets() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(1)) {
            cluster.begin(cluster.trusted.getFirst(), Scope.AUTHORITY);
            cluster.finish();
            assertThat(cluster.stored().secretsRenewedMillis()).isZero();
        }
    }

    @Test
    @Tag(Suite.QUICK)
    void aSecondKeyFromATrustedAddressEndsTheRenewalBeforeAnySecretTravels() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(2)) {
            SimulatedNode real = cluster.trusted.get(4);
            SimulatedNode copy = new SimulatedNode(cluster, real.id, real.role, real.host);
            cluster.begin(cluster.trusted.getFirst(), Scope.CLUSTER);
            cluster.trusted.getFirst().driver.lead();
            copy.follower.wake();
            copy.follower.follow();
            cluster.runUntil(() -> cluster.stored().hasFailed());

            assertThat(cluster.stored().problem()).contains("two processes", "10.0.0.2-gateway");
            assertThat(cluster.stored().withholdsSecrets()).isTrue();
            assertThat(copy.answers).allMatch(answer -> answer.getCertificate().isEmpty());

            cluster.strangers.add(copy);
            leaveOut(cluster, real.host);
            cluster.begin(cluster.trusted.getFirst(), Scope.CLUSTER);
            cluster.finish();
        }
    }

    @Test
    void aNodeThatCallsFromAnotherAddressIsNamedAndAwaited() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(3)) {
            SimulatedNode real = cluster.trusted.getLast();
            cluster.begin(cluster.trusted.getFirst(), Scope.CLUSTER);
            cluster.trusted.remove(real);
            cluster.strangers.add(new SimulatedNode(cluster, real.id, real.role, INTRUDER));
            cluster.runUntil(() -> !cluster.stored().problem().isEmpty()
                    && cluster.stored().members().stream()
                                    .filter(Renewal.Member::awaited)
                                    .count()
                            == 1);

            assertThat(cluster.stored().step()).isEqualTo(RenewalStep.TRUST);
            assertThat(cluster.stored().problem()).contains("calls from 10.9.9.9 instead of 10.0.0.3");
            cluster.trusted.add(real);
            cluster.finish();
        }
    }

    @Test
    void aStoredStepThatAnIntruderHasAdvancedSkipsNothing() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(4)) {
            cluster.begin(cluster.trusted.getFirst(), Scope.CLUSTER);
            Renewal forged = cluster.stored();
            while (forged.step() != RenewalStep.SHARE_KEY) {
                forged = forged.advanced(0);
            }
            cluster.store(forged);
            cluster.finish();
        }
    }

    @Test
    void aDriverThatHasLostItsFileSaysSoAndTheNextRenewalFinishes() throws Exception {
        try (SimulatedCluster cluster = new SimulatedCluster(5)) {
            SimulatedNode driver = cluster.trusted.getFirst();
            cluster.begin(driver, Scope.CLUSTER);
            cluster.runUntil(() -> cluster.stored().step() == RenewalStep.USE_KEY);
            byte[] content = driver.keys.readSmall(DrivenRenewal.FILE, 1 << 20);
            content[content.length - 10] ^= 1;
            driver.keys.replace(DrivenRenewal.FILE, content);
            driver.restart();
            cluster.runUntil(() -> cluster.stored().hasFailed());

            cluster.begin(cluster.trusted.get(3), Scope.CLUSTER);
            cluster.finish();
        }
    }

    private static void leaveOut(SimulatedCluster cluster, String host) {
        List<SimulatedNode> nodes =
                cluster.trusted.stream().filter(node -> node.host.equals(host)).toList();
        nodes.forEach(node -> node.keys.powerOffAtOperation(Long.MAX_VALUE));
        cluster.trusted.removeAll(nodes);
        cluster.strangers.addAll(nodes);
    }

    private static SimulatedNode anyMetaserver(SimulatedCluster cluster) {
        return cluster.any(cluster.trusted.stream()
                .filter(node -> node.role == Node.Role.METASERVER)
                .toList());
    }
}
