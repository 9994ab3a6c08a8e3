package io.coffer.common.metadata.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.GroupId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class BackupNotesFormatTest {

    @Test
    void theMarksOfVeryManyGroupsFitIntoTheirValueAndNoGroupGetsALaterOne() {
        long now = 1_800_000_000_000L;
        Map<GroupId, Long> all = new HashMap<>(Map.of(new GroupId(1), now + 99_999));
        for (int i = 0; i < 20_000; i++) {
            all.put(new GroupId(GroupId.FIRST_FORKED + i), now + i * 7919L % 20_000);
        }
        Map<GroupId, Long> kept = BackupMarks.bounded(all);

        ByteBuffer value = BackupMarks.NONE.finish(kept).begin(kept).encode();
        BackupMarks read = BackupMarks.decode(value);

        assertThat(value.remaining()).isLessThan(64 << 10);
        for (int id : new int[] {1, 100, 101, 5000, 20_099}) {
            assertThat(read.earliest(new GroupId(id), 0).orElseThrow()).isBetween(now, all.get(new GroupId(id)));
        }
    }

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
