package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.VolumeId;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.metaserver.background.volume.VolumeJobLimits;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.slf4j.LoggerFactory;

/**
 * A cluster on one thread, with copies and with erasure codes. The metadata's rules, the planner, the reclaimer, the collector of orphans, the
 * dataservers' registration, repair and sweeps, and the gateways' writer, reader and coder are the real ones; disks, calls and time are
 * simulated. {@link RepairRun} says what happens, and {@link Invariants} what must hold after each event.
 *
 * <p>The cluster has six to twenty dataservers. Raft, the storage engine and hedged reads are absent. A replay shows the servers' logs. The last three outcomes in {@link Tally} are counted, but do not fail a
 * run.
 */
@ExtendWith(InSimulatedTime.class)
@Tag(Suite.STORAGE)
@Tag(Suite.CI)
final class RepairSim {
    /** Five for each policy. */
    private static final int SEEDS = 45;

    private static final long[] ONCE_FAILED = {
        1798444296339000026L,
        1798319176601000037L,
        1798320427218000033L,
        1798321350747000282L,
        1798321761569000103L,
        1798329744903001025L,
        1798330190573000064L,
        1798330240274000332L,
        1798330659847000025L,
        1798495070053000016L,
        1798581764884000012L,
        1798763695882000071L
    };

    /** Seeds from 0 on, one of which shows what is missing. */
    private static final int RUNS_TO_FAIL = 40;

    private static final ProtectionPolicy COPIES = policy("replica-3", null);
    private static final ProtectionPolicy CODE = policy("ec-4+2", FailureDomain.RACK);

    /** A seed also chooses the policy. */
    private static final List<ProtectionPolicy> POLICIES = List.of(
            CODE,
            COPIES,
            policy("ec-2+1", null),
            policy("ec-2+2", FailureDomain.RACK),
            policy("ec-3+3", null),
            policy("ec-4+2", null),
            policy("ec-2+1", FailureDomain.RACK),
            policy("ec-2+2", null),
            policy("ec-3+3", FailureDomain.RACK));

    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.coffer");

    /** The servers have something to say to each of thousands of faults. They say it when one seed is replayed. */
    @BeforeAll
    static void silence() {
        LOG.setLevel(Seeds.isReplay() ? null : Level.OFF);
    }

    @AfterAll
    static void speak() {
        LOG.setLevel(null);
    }

    /** Extents of a few hundred bytes are coded already, which keeps runs cheap. */
    private static ProtectionPolicy policy(String scheme, @Nullable FailureDomain across) {
        ProtectionScheme large = ProtectionScheme.parse(scheme);
        return new ProtectionPolicy(
                "simulated", large, ProtectionPolicy.of(large).small(), 300, across);
    }

    @Test
    void whatIsAcknowledgedStaysAndEveryVolumeBecomesWhole() {
        Tally all = new Tally();
        Seeds.simulate("RepairSim", SEEDS, ONCE_FAILED, seed -> all.add(simulate(seed, Flaw.NONE)));
        System.out.println("RepairSim: " + all);
        if (!Seeds.isReplay()) {
            assertThat(all.seen()).containsAll(EnumSet.range(Tally.Seen.OBJECT_WRITTEN, Tally.Seen.MONTH_AWAY));
        }
    }

    @Test
    void aSeedRepeatsItsRun() {
        assertThat(simulate(0, Flaw.NONE)).hasToString(simulate(0, Flaw.NONE).toString());
    }

    @Test
    void withoutTheMarksOfMissedWritesItFails() {
        assertFails(Flaw.NO_MARKS);
    }

    @Test
    void withCommitsThatAreAnsweredTooEarlyItFails() {
        assertFails(Flaw.EARLY_ANSWERS);
    }

    private static void assertFails(Flaw flaw) {
        assertThatThrownBy(() -> LongStream.range(0, RUNS_TO_FAIL).forEach(seed -> simulate(seed, flaw)))
                // The second invariant is the first to notice if the member that lacks the extent is moving.
                .message()
                .containsAnyOf("and the map doesn't say so", "more members may be lost");
    }

    private static Tally simulate(long seed, Flaw flaw) {
        ProtectionPolicy policy = POLICIES.get(Math.floorMod(seed, POLICIES.size()));
        try (RepairRun run = new RepairRun(seed, policy, flaw)) {
            run.live();
            return run.network.tally;
        }
    }

    @Test
    void aWriterWithAnOldMapDoesNotFinishBehindAComparison() {
        moveDuringEachCallOfAWrite(COPIES, Flaw.NONE);
        moveDuringEachCallOfAWrite(CODE, Flaw.NONE);
        assertThatThrownBy(() -> moveDuringEachCallOfAWrite(COPIES, Flaw.NO_FENCES))
                .hasMessageContaining("and the map doesn't say so");
    }

    /** While a write is on its way, every member of a node moves elsewhere and is brought up. */
    private static void moveDuringEachCallOfAWrite(ProtectionPolicy policy, Flaw flaw) {
        try (RepairRun run = new RepairRun(0, policy, flaw)) {
            boolean interrupted = true;
            for (int calls = 0; interrupted; calls++) {
                for (int i = 0; i < 3; i++) {
                    SimulatedNode leaving = run.cluster.anyNode();
                    run.network.interrupt(calls, () -> empty(run, leaving));
                    run.gateways.getFirst().write(600);
                    interrupted = run.network.endInterruption();
                    run.calm();
                    run.cluster.ledger.keys().forEach(run.gateways.getFirst()::delete);
                }
            }
        }
    }

    private static void empty(RepairRun run, SimulatedNode leaving) {
        run.cluster.drain(leaving, true);
        run.cluster.replaceMembers();
        run.network.time.advance(VolumeJobLimits.QUIET_BEFORE_MOVE);
        for (int round = 0; round < 4; round++) {
            run.network.time.advance(Duration.ofSeconds(6));
            run.repairRound();
        }
    }

    /** A comparison fences only a few members of so wide a code. The others must not be taken to lack what they are still committing. */
    @Test
    void aRebuildWaitsForCommitsUnderTheOldEpoch() {
        try (RepairRun run = new RepairRun(0, policy("ec-6+2", null), Flaw.NONE)) {
            for (int i = 0; i < 4; i++) {
                run.network.duringSlowCommits = () -> {
                    empty(run, run.cluster.anyNode());
                    run.cluster.nodes.forEach(SimulatedNode::finishCommits);
                };
                run.gateways.getFirst().write(600);
                run.calm();
            }
            assertThat(run.cluster.ledger.keys()).hasSize(4);
        }
    }

    @Test
    void aMemberLeavesAFullDiskThatHasADamagedChunk() {
        for (ProtectionPolicy policy : List.of(COPIES, CODE)) {
            try (RepairRun run = new RepairRun(0, policy, Flaw.NONE)) {
                SimulatedCluster cluster = run.cluster;
                run.gateways.getLast().write(1001);
                Ledger.Extent extent = cluster.ledger.extents().getFirst();
                Volume volume =
                        cluster.metadata.map().volumes().get(extent.slice().volume());
                SimulatedChunks.Content disk =
                        cluster.content(volume.members().getFirst().location());
                disk.full = true;
                disk.chunks.get(extent.key(0)).damaged = true;

                for (int round = 0; round < 12; round++) {
                    run.repairRound();
                    assertThat(cluster.isHealthy() && run.invariants.firstLack() != null)
                            .isFalse();
                    run.network.time.advance(Duration.ofSeconds(15));
                }

                assertThat(run.invariants.firstLack()).isNull();
                assertThat(cluster.isHealthy()).isTrue();
            }
        }
    }

    @Test
    void aNodeInMaintenanceCatchesUpWithoutARebuild() {
        try (RepairRun run = new RepairRun(0, CODE, Flaw.NONE)) {
            SimulatedCluster cluster = run.cluster;
            Volume volume = cluster.metadata.map().volumes().get(new VolumeId(1));
            SimulatedNode node = cluster.node(volume.members().getFirst().node());
            run.interventions.maintain(node, Duration.ofHours(2));
            for (int round = 0; round < 11; round++) {
                cluster.watchNodes();
                cluster.replaceMembers();
                run.gateways.getLast().write(1001);
                run.network.time.advance(Duration.ofMinutes(10));
                assertThat(cluster.metadata.map().volumes().get(volume.id()).usedDisks())
                        .containsExactlyElementsOf(volume.usedDisks().toList());
            }
            assertThat(cluster.ledger.keys()).hasSize(11);
            assertThat(run.calm()).isTrue();
        }
    }

    @Test
    void aCoderMayDieAtAnyCall() {
        duringEachCallOfACoder(run -> run.gateways.getFirst().dead = true);
    }

    @Test
    void anotherGatewayMayCodeTheSameStandInAtAnyCall() {
        duringEachCallOfACoder(run -> run.gateways.getLast().codeStandIn());
    }

    @Test
    void theObjectMayBeDeletedAtAnyCallOfACoder() {
        duringEachCallOfACoder(
                run -> run.gateways.getLast().delete(run.cluster.ledger.keys().getLast()));
    }

    private static void duringEachCallOfACoder(Consumer<RepairRun> event) {
        try (RepairRun run = new RepairRun(0, CODE, Flaw.NONE)) {
            boolean interrupted = true;
            for (int calls = 0; interrupted; calls++) {
                writeStandIn(run);
                run.network.interrupt(calls, () -> event.accept(run));
                run.gateways.getFirst().codeStandIn();
                interrupted = run.network.endInterruption();
                run.calm();
                run.tidyUp();
            }
            assertThat(run.network.tally.seen()).contains(Tally.Seen.STAND_IN_CODED);
        }
    }

    /** Fills all disks but those of one volume of copies, so that no code finds its quorum. */
    private static void writeStandIn(RepairRun run) {
        SimulatedCluster cluster = run.cluster;
        cluster.nodes.forEach(node -> node.disks.forEach(disk -> disk.full = true));
        cluster.metadata.map().volumes().values().stream()
                .filter(volume -> volume.scheme() instanceof ProtectionScheme.Replicated)
                .min(Comparator.comparing(Volume::id))
                .orElseThrow()
                .members()
                .forEach(member -> cluster.content(member.location()).full = false);
        cluster.reportDisks();
        run.network.time.advance(Duration.ofSeconds(20));
        run.gateways.getLast().write(1001);
        run.mend();
        run.network.time.advance(Duration.ofSeconds(20));
        assertThat(cluster.ledger.standIns()).hasSize(1);
    }
}
