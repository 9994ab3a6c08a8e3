package io.coffer.metaserver.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.job.BackupAgenda;
import io.coffer.common.backup.job.BackupHealth;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackupPaceTest {
    private static final long MIB = 1 << 20;

    @Test
    void onlyABackupThatWouldTakeMoreThanAnHourExceedsTheLimits() {
        assertThat(Duration.ofNanos(new BackupPace(1024 * MIB, ImageCopy.GENTLE.longest()).costNanos(64 * MIB, 0)))
                .hasSeconds(1);
        long reads = 1_600_000;
        assertThat(Duration.ofNanos(
                        reads * new BackupPace(reads * MIB, ImageCopy.GENTLE.longest()).costNanos(MIB, 5_000_000)))
                .isBetween(Duration.ofMinutes(59), Duration.ofHours(1));
    }

    @Test
    void latenessBeginsWhenTheBackupIsOverdue() {
        BackupAgenda unscheduled = BackupAgenda.EMPTY;
        long now = 1 + Duration.ofHours(30).toMillis();
        assertThat(new BackupHealth(1, true, "").lateness(unscheduled, now)).hasHours(4);
        assertThat(BackupHealth.NONE.lateness(unscheduled, now)).isZero();
    }
}
