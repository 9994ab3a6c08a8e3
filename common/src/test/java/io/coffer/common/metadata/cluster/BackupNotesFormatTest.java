package io.coffer.common.metadata.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import java.nio.charset.StandardCharsets;
import java.util.Map;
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

    @Test
    void theMarksAreWhatThePageSays() {
        String golden = "coffer-backup-marks: 1\nfinished: 1=1700000000000 2=1700000000007\nbegun:\n";
        BackupMarks marks =
                BackupMarks.NONE.finish(Map.of(new GroupId(2), 1_700_000_000_007L, new GroupId(1), 1_700_000_000_000L));

        assertThat(StandardCharsets.US_ASCII.decode(marks.encode()).toString()).isEqualTo(golden);
        assertThat(BackupMarks.decode(StandardCharsets.US_ASCII.encode(golden))).isEqualTo(marks);
        assertThatThrownBy(() ->
                        BackupMarks.decode(StandardCharsets.US_ASCII.encode(golden.replace("marks: 1", "marks: 2"))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
