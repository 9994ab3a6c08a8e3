package io.coffer.deploy.cli.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class TallyTest {
    @Test
    void mergedPercentilesAreRightWithinOnePercent() {
        SplittableRandom random = new SplittableRandom(1);
        long[] values = new long[10_000];
        Tally all = new Tally();
        Tally other = new Tally();
        assertThat(all.latencies().getValueAtPercentile(50)).isZero();
        for (int i = 0; i < values.length; i++) {
            values[i] = random.nextLong(1L << random.nextInt(1, 44));
            (values[i] < 1000 ? all : other).succeeded(values[i], 0, i);
        }
        all.merge(other);
        Arrays.sort(values);
        for (int percentile : new int[] {10, 50, 90, 99, 100}) {
            assertThat(all.latencies().getValueAtPercentile(percentile))
                    .isCloseTo(values[percentile * values.length / 100 - 1], withinPercentage(1));
        }
    }
}
