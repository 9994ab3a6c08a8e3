package io.coffer.metaserver.background.reclaim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.clock.TrustedTime;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class BackupHoldClockTest extends BackupHoldFixture {
    private void restartWithClockAhead(Duration step) throws Exception {
        time.setWallMillis(time.millis() + step.toMillis());
        metadata.changeLeader(GroupId.SYSTEM);
        metadata.changeLeader(ONE);
        runFor(Duration.ZERO);
    }

    private void runFor(Duration duration) throws Exception {
        time.advance(duration);
        TrustedTime.advanceLockClock(calls.systemGroup());
        pass(GRACE);
    }

    @Test
    void aStartWithAClockThatIsAheadNeitherEndsNorProlongsTheHold() throws Exception {
        ExtentId named = put();
        backUp();
        backups.noteBackup(time.millis());
        put();
        restartWithClockAhead(Duration.ofDays(365));
        restartWithClockAhead(Duration.ofDays(-365));
        runFor(Duration.ofDays(6));
        assertThat(stored()).contains(named);
        runFor(Duration.ofDays(1));
        assertThat(stored()).doesNotContain(named);

        named = put();
        backUp();
        backups.noteBackup(time.millis());
        put();
        runFor(Duration.ofDays(6));
        assertThat(stored()).contains(named);
        runFor(Duration.ofDays(1));
        assertThat(stored()).as("after a backup whose marks are a year ahead").doesNotContain(named);
    }
}
