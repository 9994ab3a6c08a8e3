package io.coffer.deploy.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.id.ClusterId;
import java.time.Duration;
import java.time.Instant;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class RestoreSourceTest {
    private static final Instant NOW = Instant.parse("2026-12-21T00:00:00Z");

    /** Lists a backup for each age in minutes, which is also its id. */
    private static BackupListing aged(int... minutes) {
        return new BackupListing(
                IntStream.of(minutes)
                        .mapToObj(age -> new BackupSummary(
                                Integer.toString(age),
                                NOW.minus(Duration.ofMinutes(age)),
                                new ClusterId(new UUID(1, 1)),
                                new ClusterPoint("1", 1, new TreeMap<>()),
                                0,
                                0,
                                0))
                        .toList(),
                new TreeMap<>());
    }

    @Test
    void aBackupThatIsDatedInTheFutureIsNotTakenForTheNewest() {
        assertThatThrownBy(() -> RestoreSource.newest(aged(-600, 1), NOW))
                .hasMessageContainingAll("-600", "future", "--backup");
    }

    @Test
    void clocksMayDifferALittleAndTheOnlyBackupIsTheNewest() throws Exception {
        assertThat(RestoreSource.newest(aged(-1, 60), NOW)).isEqualTo("-1");
        assertThat(RestoreSource.newest(aged(-600), NOW)).isEqualTo("-600");
    }
}
