package io.coffer.gateway.store.object;

import static io.coffer.gateway.store.object.HardDiskCluster.MIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Eight clients restore large objects from modelled hard disks. Rates count until the first client has finished. */
@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskRestoreSim {
    private static final int CLIENTS = 8;

    /** With a range, each client has ten GETs under way, as the AWS CLI does. */
    @ParameterizedTest
    @CsvSource({
        "ec-4+2, true, 64, 0, 60, 140",
        "ec-4+2, false, 64, 0, 54, 250",
        "ec-4+2, true, 64, 8, 32, 520",
        "ec-4+2, true, 8, 8, 60, 360",
        "ec-4+2, true, 16, 16, 70, 190",
        "replica-3, true, 64, 0, 54, 140",
        "replica-3, true, 8, 8, 70, 170"
    })
    void aRestoreReadsInLongRuns(
            String scheme,
            boolean remote,
            int extentMib,
            int rangeMib,
            int leastPercent,
            int mostSeeksPerGib,
            Simulation simulation)
            throws Exception {
        try (HardDiskCluster cluster = new HardDiskCluster(simulation, scheme, 6, remote)) {
            List<Queue<List<ExtentSlice>>> gets =
                    cluster.upload(CLIENTS, (rangeMib == 0 ? 512 : 192) / extentMib, extentMib * MIB).stream()
                            .map(object -> gets(object, rangeMib * MIB))
                            .toList();
            cluster.coolDown();
            DiskCounts before = cluster.counts();
            List<Double> shares = new ArrayList<>();
            int threads = rangeMib == 0 ? 1 : 10;
            int[] finished = new int[CLIENTS];
            simulation.inParallel(CLIENTS * threads, number -> {
                Queue<List<ExtentSlice>> own = gets.get(number % CLIENTS);
                while (!own.isEmpty()) {
                    cluster.download(own.remove(), () -> true);
                }
                if (++finished[number % CLIENTS] == threads) {
                    shares.add(cluster.counts().since(before).shareOfSequentialRate(cluster.downloaded()));
                }
            });
            DiskCounts work = cluster.counts().since(before);
            System.out.printf(
                    "restore of %s, remote %s, extents %d, ranges %d: %.0f%% (%.0f%% to the end); %s%n",
                    scheme, remote, extentMib, rangeMib, 100 * shares.getFirst(), 100 * shares.getLast(), work);
            assertThat(100 * shares.getFirst()).isGreaterThan(leastPercent);
            assertThat((work.seeks() << 30) / cluster.downloaded()).isLessThan(mostSeeksPerGib);
        }
    }

    private static Queue<List<ExtentSlice>> gets(List<ExtentSlice> object, int range) {
        if (range == 0) {
            return new ArrayDeque<>(List.of(object));
        }
        Queue<List<ExtentSlice>> gets = new ArrayDeque<>();
        for (ExtentSlice slice : object) {
            for (long at = 0; at < slice.length(); at += range) {
                gets.add(List.of(slice.cut(at, range)));
            }
        }
        return gets;
    }
}
