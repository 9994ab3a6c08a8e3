package io.coffer.dataserver;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RepairRateTest {
    private long nanos;
    private long bytes;
    private final RepairRate rate = new RepairRate(() -> nanos);

    private long after(int seconds, long bytesPerSecond) {
        for (int i = 0; i < seconds; i++) {
            nanos += 1_000_000_000;
            bytes += bytesPerSecond;
            rate.perSecond(bytes);
        }
        return rate.perSecond(bytes);
    }

    @Test
    void theRateIsRightFromTheStartOfARepairAndFollowsItsChanges() {
        assertThat(after(100, 0)).isZero();
        assertThat(after(2, 1000)).isEqualTo(1000);
        assertThat(after(60, 1000)).isEqualTo(1000);
        assertThat(after(15, 3000)).isEqualTo(2000);
        assertThat(after(30, 0)).isZero();
    }
}
