package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteBacklog;
import io.coffer.common.cluster.Sites;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskClass;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metadata.cluster.VolumeCommand;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/**
 * The simulation of {@link RepairSim} in clusters with several sites, which are also cut off and destroyed.
 *
 * <p>Every slot must stay in its site, and data that were written without a site must reach it.
 */
@ExtendWith(InSimulatedTime.class)
@Tag(Suite.STORAGE)
final class SitesSim {
    private static final int SEEDS = 30;
    private static final long[] ONCE_FAILED = {1798495134838000014L, 19, 1798593107687000027L};

    private static final List<ProtectionPolicy> POLICIES = List.of(
            policy("uk:3,us:2:async"),
            policy("a:ec-2+2,b:ec-2+2:async"),
            policy("uk:3,us:2"),
            policy("a:ec-2+1,b:ec-2+1"),
            policy("a:1,b:1,c:2:async"),
            new ProtectionPolicy(
                    "simulated",
                    ProtectionScheme.parse("ec-4+2"),
                    ProtectionScheme.parse("replica-3"),
                    300,
                    FailureDomain.SITE,
                    Sites.parse("a,b,c")));

    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.coffer");

    @BeforeAll
    static void silence() {
        LOG.setLevel(Seeds.isReplay() ? null : Level.OFF);
    }

    @AfterAll
    static void speak() {
        LOG.setLevel(null);
    }

    private static ProtectionPolicy policy(String scheme) {
        ProtectionPolicy standard = ProtectionPolicy.of(ProtectionScheme.parseWithSites(scheme));
        return new ProtectionPolicy("simulated", standard.large(), standard.small(), 300, null, standard.sites());
    }

    private static ProtectionPolicy continuing(ProtectionPolicy policy) {
        return new ProtectionPolicy(
                policy.name(),
                policy.large(),
                policy.small(),
                policy.smallBelow(),
                null,
                policy.sites(),
                true,
                DiskClass.DEFAULT,
                DiskClass.DEFAULT);
    }

    /** Runs the newest cluster version, which {@link RepairRun} chooses for multiples of five. */
    private static RepairRun run(long seed, ProtectionPolicy policy, Flaw flaw) {
        return new RepairRun(seed % (Long.MAX_VALUE / 5) * 5, policy, flaw);
    }

    @Test
    void acknowledgedDataSurviveAndEveryVolumeBecomesHealthy() {
        Tally all = new Tally();
        Seeds.simulate("SitesSim", SEEDS, ONCE_FAILED, seed -> {
            try (RepairRun run = run(seed, POLICIES.get(Math.floorMod(seed, POLICIES.size())), Flaw.NONE)) {
                run.live();
                all.add(run.network.tally);
            }
        });
        System.out.println("SitesSim: " + all);
        if (!Seeds.isReplay()) {
            assertThat(all.seen())
                    .contains(
                            Tally.Seen.SITE_CUT_OFF,
                            Tally.Seen.SITE_LOST,
                            Tally.Seen.STAND_IN_CODED,
                            Tally.Seen.CONVERTED_AMID_FAULTS,
                            Tally.Seen.REBALANCED);
        }
    }

    @Test
    void dataThatWereWrittenWithoutASiteSurviveAndReachIt() {
        Tally all = new Tally();
        Seeds.simulate("SitesSim", SEEDS / 2, new long[] {1798724991853000018L, 1798908641353000004L}, seed -> {
            try (RepairRun run = run(seed, continuing(POLICIES.get(Math.floorMod(seed, 5))), Flaw.NONE)) {
                run.live();
                all.add(run.network.tally);
            }
        });
        System.out.println("SitesSim without a site: " + all);
        if (!Seeds.isReplay()) {
            assertThat(all.seen()).contains(Tally.Seen.WRITTEN_WITHOUT_SITE, Tally.Seen.STAND_IN_CODED);
        }
    }

    @Test
    @Tag(Suite.CI)
    void writesContinueWithoutEachSiteInTurnAndItCatchesUp() {
        for (ProtectionPolicy policy : POLICIES.subList(0, 5)) {
            try (RepairRun run = run(0, continuing(policy), Flaw.NONE)) {
                SimulatedCluster cluster = run.cluster;
                for (String site : policy.sites().names()) {
                    int before = cluster.ledger.keys().size();
                    cluster.nodes.forEach(node -> node.cutOff = node.site().equals(site));
                    run.network.time.advance(Duration.ofMinutes(1));
                    cluster.watchNodes();
                    cluster.keepVolumes();
                    run.network.time.advance(Duration.ofSeconds(20));
                    run.gateways.getLast().write(1001);
                    run.gateways.getLast().write(100);

                    assertThat(cluster.ledger.keys())
                            .as("%s without %s", policy.large(), site)
                            .hasSize(before + 2);
                    cluster.ledger.keys().forEach(key -> run.gateways.getLast().read(key, true));
                    assertThat(run.calm()).isTrue();
                    assertThat(cluster.ledger.extents())
                            .allMatch(extent -> cluster.metadata
                                    .map()
                                    .volumes()
                                    .get(extent.slice().volume())
                                    .policy()
                                    .equals(policy.kindFor(extent.slice().extentLength())
                                            .toString()));
                }
            }
        }
    }

    @Test
    void aFullSiteIsNotLeftOut() {
        try (RepairRun run = run(0, continuing(POLICIES.get(2)), Flaw.NONE)) {
            run.cluster.nodes.stream()
                    .filter(node -> node.site().equals("us"))
                    .flatMap(node -> node.disks.stream())
                    .forEach(disk -> disk.full = true);
            run.repairRound();
            run.repairRound();
            run.gateways.getLast().write(1001);

            assertThat(run.cluster.ledger.keys()).isEmpty();
        }
    }

    @Test
    void withoutTheMarksOfAsynchronousMembersItFails() {
        try (RepairRun run = run(0, POLICIES.getFirst(), Flaw.NO_MARKS)) {
            run.gateways.getLast().write(1000);
            assertThatThrownBy(run.invariants::check).hasMessageContaining("and the map doesn't say so");
        }
    }

    @Test
    void anySiteThatHasCaughtUpIsRebuiltFromTheOthers() {
        for (ProtectionPolicy policy : POLICIES.subList(0, 4)) {
            try (RepairRun run = run(0, policy, Flaw.NONE)) {
                for (String site : policy.sites().names()) {
                    run.gateways.getLast().write(1001);
                    run.gateways.getLast().write(100);
                    assertThat(run.calm()).isTrue();
                    run.cluster.nodes.stream()
                            .filter(node -> node.site().equals(site))
                            .toList()
                            .forEach(run.losses::replace);
                    run.cluster
                            .ledger
                            .keys()
                            .forEach(key -> run.gateways.getLast().read(key, true));
                    assertThat(run.calm()).isTrue();
                }
                assertThat(run.cluster.ledger.keys()).hasSize(4);
            }
        }
    }

    @Test
    void writesGoOnWithoutAnAsynchronousSiteAndStopWithoutAnother() {
        for (ProtectionPolicy policy : POLICIES.subList(0, 4)) {
            try (RepairRun run = run(0, policy, Flaw.NONE)) {
                String far = policy.sites().names().getLast();
                run.cluster.nodes.forEach(node -> node.cutOff = node.site().equals(far));
                run.gateways.getLast().write(1001);

                boolean isAsync = policy.large().isAsync(policy.large().width() - 1);
                assertThat(run.cluster.ledger.keys()).hasSize(isAsync ? 1 : 0);
                assertThat(SiteBacklog.of(run.cluster.metadata.map()))
                        .extracting(SiteBacklog::volumes)
                        .isEqualTo(isAsync ? List.of(1) : List.of());
                assertThat(run.calm()).isTrue();
                assertThat(SiteBacklog.of(run.cluster.metadata.map())).allMatch(backlog -> backlog.volumes() == 0);
            }
        }
    }

    /** Every comparison takes longer than the time between two writes, so only a volume that rests can catch up. */
    @Test
    void everyVolumeCatchesUpUnderWritesThatNeverPause() {
        try (RepairRun run = run(0, POLICIES.getFirst(), Flaw.NONE)) {
            SimulatedCluster cluster = run.cluster;
            for (int second = 0; second < 60; second++) {
                for (int i = 0; i < 3; i++) {
                    run.gateways.getLast().write(10);
                }
                for (SimulatedNode node : cluster.nodes) {
                    node.follow();
                    node.repairEach(6);
                }
                run.network.time.advance(Duration.ofSeconds(1));
                assertThat(cluster.isHealthy()).isTrue();
            }
            assertThat(cluster.ledger.keys()).hasSize(180);
            assertThat(SiteBacklog.of(cluster.metadata.map()).getFirst().seconds(run.network.time.millis()))
                    .isLessThan(50);
            run.invariants.check();
        }
    }

    @Test
    void readsAndRepairStayInTheirSiteEvenWhileItHasABacklog() {
        for (ProtectionPolicy policy : POLICIES.subList(0, 2)) {
            try (RepairRun run = run(0, policy, Flaw.NONE)) {
                SimulatedCluster cluster = run.cluster;
                String near = policy.sites().names().getFirst();
                String far = policy.sites().names().getLast();
                run.gateways.getLast().write(1001);
                run.calm();
                run.network.time.advance(Duration.ofSeconds(1));
                Ledger.Extent extent = cluster.ledger.extents().getFirst();
                Volume volume =
                        cluster.metadata.map().volumes().get(extent.slice().volume());
                cluster.metadata.execute(new VolumeCommand.MarkBehind(IntStream.range(
                                0, volume.members().size())
                        .filter(volume.scheme()::isAsync)
                        .mapToObj(slot -> new MissedWrite(volume.id(), volume.epoch(), slot, run.network.time.millis()))
                        .toList()));
                long before = reads(cluster, near);

                new SimulatedGateway(cluster, 2000, far + "/rack9/host")
                        .read(cluster.ledger.keys().getFirst(), true);
                cluster.content(volume.members().getLast().location())
                        .chunks
                        .get(extent.key(volume.members().size() - 1))
                        .damaged = true;
                assertThat(run.mend()).isTrue();

                assertThat(reads(cluster, near))
                        .as("reads from site %s under %s", near, policy.large())
                        .isEqualTo(before);
            }
        }
    }

    private static long reads(SimulatedCluster cluster, String site) {
        return cluster.nodes.stream()
                .filter(node -> node.site().equals(site))
                .flatMap(node -> node.disks.stream())
                .mapToLong(disk -> disk.reads)
                .sum();
    }
}
