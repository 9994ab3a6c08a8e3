package io.coffer.metaserver.state.usage;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.io.MemoryTempDirFactory;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.common.metadata.usage.Traffic;
import io.coffer.common.metadata.usage.TrafficEntry;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageName;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExpiryRulesTest {
    @Test
    void aPassDeletesAllOldRowsInBoundedStepsAcrossRestarts(
            @TempDir(factory = MemoryTempDirFactory.class) Path directory) throws RefusedException {
        try (TestGroup group = TestGroup.system(directory)) {
            group.execute(new ClusterCommand.RaiseClusterVersion(KnownVersions.RELEASE_0_3));
            List<TrafficEntry> entries = IntStream.rangeClosed(1, 300)
                    .mapToObj(bucket -> new TrafficEntry(
                            TestGroup.OWNER,
                            new UsageName("b", bucket),
                            TrafficEntry.UNDATED,
                            new Traffic(1, 0, 0, 0, 0, 0)))
                    .toList();
            for (int hour = 1; hour <= 30; hour++) {
                group.execute(new UsageCommand.RecordTraffic(1, hour, group.nowMillis(), entries));
                group.pass(Hours.MILLIS);
            }
            int all = 303 * 31 + 1;
            group.pass(Duration.ofDays(397).toMillis());
            assertThat(rowsAfterEachStep(group)).containsExactly(all, all);
            assertThat(rowsAfterEachStep(group)).containsExactly(all);
            group.pass(Duration.ofDays(31).toMillis());
            assertThat(rowsAfterEachStep(group)).containsExactly(all - 5000, 0);
        }
    }

    private static List<Integer> rowsAfterEachStep(TestGroup group) throws RefusedException {
        List<Integer> counts = new ArrayList<>();
        boolean more = true;
        while (more) {
            more = group.execute(new UsageCommand.ExpireUsage()).next().hasRemaining();
            group.restart();
            counts.add((int) group.rows().stream()
                    .filter(row -> row.startsWith("CLUSTER"))
                    .count());
        }
        return counts;
    }
}
