package io.coffer.metaserver.background;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.id.DiskId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Makes disks slow for a phase of a run, so that all other faults also meet readers and writers that avoid disks. */
final class SlowSpells {
    private static final long USUAL_MICROS = 8000;
    private static final long SLOW_MICROS = 400_000;
    private static final Duration BETWEEN_REPORTS = Duration.ofSeconds(10);

    /** Enough for a recovery after a relapse in every phase. */
    private static final int MAX_REPORTS = 100;

    private final SimulatedCluster cluster;
    private final Set<DiskId> slow = new HashSet<>();
    private final Set<DiskId> everSlow = new HashSet<>();

    SlowSpells(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    long accessMicros(DiskId disk) {
        return slow.contains(disk) ? SLOW_MICROS : USUAL_MICROS;
    }

    /** Slows down up to two disks. In half of the phases they are marked at once, and otherwise amid the faults, if at all. */
    void begin() {
        slow.clear();
        for (int left = cluster.random.nextInt(3); left > 0; left--) {
            slow.add(cluster.anyNode().disks.getFirst().id);
        }
        everSlow.addAll(slow);
        for (int left = slow.isEmpty() || cluster.random.nextBoolean() ? 0 : 3; left > 0; left--) {
            report();
        }
    }

    /** Every disk must lose its mark once it is fast again. */
    void end() {
        slow.clear();
        for (int reports = 0; !marked().isEmpty(); reports++) {
            assertThat(reports).as("reports until %s recover", marked()).isLessThan(MAX_REPORTS);
            report();
        }
    }

    private void report() {
        cluster.network.time.advance(BETWEEN_REPORTS);
        cluster.reportDisks();
        List<DiskId> marked = marked();
        assertThat(marked).as("the disks that are marked as slow").isSubsetOf(everSlow);
        if (!marked.isEmpty()) {
            cluster.network.tally.saw(Tally.Seen.DISK_MARKED_SLOW);
        }
    }

    private List<DiskId> marked() {
        return cluster.nodes.stream()
                .flatMap(node -> node.statuses().stream())
                .map(DiskStatus::disk)
                .filter(cluster.metadata.map()::isSlow)
                .toList();
    }
}
