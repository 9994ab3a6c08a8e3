package io.coffer.common.metadata.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class BackupNotesFormatTest {
    private static final String GOLDEN = """
            coffer-backup-notes: 1
            history: 6f1c3a52-0d7e-4a8b-9c11-2f5d8e7a9b00
            last: 1700000000000
            """;

    private static final BackupNotes NOTES =
            new BackupNotes(UUID.fromString("6f1c3a52-0d7e-4a8b-9c11-2f5d8e7a9b00"), 1_700_000_000_000L);

    @Test
    void theTextIsWhatThePageSays() {
        assertThat(StandardCharsets.US_ASCII.decode(NOTES.encode()).toString()).isEqualTo(GOLDEN);
        assertThat(BackupNotes.decode(StandardCharsets.US_ASCII.encode(GOLDEN))).isEqualTo(NOTES);
    }

    @Test
    void aTextOfAnotherVersionIsNotGuessedAt() {
        assertThatThrownBy(() ->
                        BackupNotes.decode(StandardCharsets.US_ASCII.encode(GOLDEN.replace("notes: 1", "notes: 2"))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
