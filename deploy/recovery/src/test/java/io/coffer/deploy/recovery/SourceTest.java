package io.coffer.deploy.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.fault.CrashableFileSystem;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SourceTest {
    private static final Instant NOW = Instant.parse("2026-12-21T00:00:00Z");
    private static final Instant NEXT_YEAR = NOW.plus(Duration.ofDays(365));

    private static Source source(Instant time, long position, boolean isSurvivor) throws IOException {
        DirectoryTarget target = new DirectoryTarget(new CrashableFileSystem());
        BackupOwner owner = new BackupOwner(new ClusterId(new UUID(1, 1)), new UUID(2, 2));
        BackupRepository repository = BackupRepository.open(target, BackupKey.NONE, owner, time::toEpochMilli);
        try (BackupWriter writer = repository.write()) {
            String id = writer.finish(new ClusterPoint("1", 1, new TreeMap<>(Map.of(GroupId.SYSTEM, position))))
                    .id();
            BackupReader backup = repository.read(id);
            return new Source("position " + position, target, backup, LogChain.none(backup.summary()), isSurvivor);
        }
    }

    @Test
    void aBackupThatIsDatedInTheFutureDisplacesNoLaterState() throws IOException {
        Source ahead = source(NEXT_YEAR, 1, false);
        Source later = source(NOW, 2, false);
        Source survivor = source(NEXT_YEAR, 3, true);
        assertThat(Source.newestFirst(List.of(ahead, later, survivor), true, NOW))
                .containsExactly(survivor, later, ahead);
    }

    @Test
    void aSurvivorYieldsToARecentBackupIfRenamesMaySpanGroups() throws IOException {
        Source recent = source(NOW, 2, false);
        Source survivor = source(NOW, 3, true);
        assertThat(Source.newestFirst(List.of(survivor, recent), true, NOW)).containsExactly(recent, survivor);
        assertThat(Source.newestFirst(List.of(recent, survivor), false, NOW)).containsExactly(survivor, recent);
    }
}
