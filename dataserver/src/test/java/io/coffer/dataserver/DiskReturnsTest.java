package io.coffer.dataserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.DiskId;
import io.coffer.common.time.ManualTime;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class DiskReturnsTest {
    private static final DiskId DISK = new DiskId(new UUID(1, 1));

    private final ManualTime time = new ManualTime(0);
    private final DiskReturns returns = new DiskReturns(time);

    @Test
    void onlyTheFailuresOfOneDayKeepADiskOut() {
        for (int day = 0; day < 3; day++) {
            time.advance(DiskReturns.PERIOD.plusSeconds(1));
            for (int i = 0; i < DiskReturns.MAX_RETURNS; i++) {
                assertThat(returns.countFailure(DISK, "/d")).isTrue();
            }
        }
        assertThat(returns.countFailure(DISK, "/d")).isFalse();

        time.advance(DiskReturns.PERIOD.multipliedBy(2));
        assertThat(returns.countFailure(DISK, "/d")).isFalse();
        assertThat(returns.keepsOut(new DiskId(new UUID(2, 2)))).isFalse();
    }
}
