package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeSet;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class CopyRecordFormatTest {
    private static final UUID ONE = UUID.fromString("00000000-0000-0000-0000-000000000001");
    private static final UUID TWO = UUID.fromString("00000000-0000-0000-0000-000000000002");
    private static final UUID THREE = UUID.fromString("00000000-0000-0000-0000-000000000003");
    private static final String TEXT = """
        coffer-copies: 1
        directory: 00000000-0000-0000-0000-000000000002
        generation: 17
        members: 00000000-0000-0000-0000-000000000001 00000000-0000-0000-0000-000000000002
        """;
    private static final String CHECKED_TEXT = TEXT.strip() + " ffffffff-ffff-ffff-ffff-00002a78f5e8\n";

    private static CopyRecord record(UUID directory, long generation, UUID... members) {
        return new CopyRecord(directory, generation, new TreeSet<>(List.of(members)));
    }

    @Test
    void itsTextIsFixed() {
        CopyRecord record = record(TWO, 17, TWO, ONE);
        assertThat(record.encode()).isEqualTo(CHECKED_TEXT);
        assertThat(CopyRecord.decode(CHECKED_TEXT)).contains(record);
        assertThat(CopyRecord.decode(TEXT)).as("as earlier releases write it").contains(record);
    }

    @Test
    void anAnnouncementHasTheFormOfFurtherMembers() {
        CopyRecord record = new CopyRecord(TWO, 17, new TreeSet<>(List.of(ONE, TWO)), ONE);
        assertThat(record.encode())
                .startsWith(TEXT.strip() + " ffffffff-ffff-ffff-ffff-ffffffffffff " + ONE
                        + " ffffffff-ffff-ffff-ffff-0000");
        assertThat(CopyRecord.decode(record.encode())).contains(record);
    }

    @Test
    void anythingElseIsRefused() {
        for (String text : List.of("", TEXT + "more\n", TEXT.replace(": 1\n", ": 2\n"), TEXT.replace("17", "x"))) {
            assertThat(CopyRecord.decode(text)).isEmpty();
        }
    }

    /** A flip in the beginning of the checksum makes it a member that does not exist, as it is for earlier releases. */
    @Test
    void noFlippedBitChangesItsMeaning() {
        for (int bit = 0; bit < CHECKED_TEXT.length() * Byte.SIZE; bit++) {
            byte[] bytes = CHECKED_TEXT.getBytes(StandardCharsets.UTF_8);
            bytes[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            CopyRecord.decode(new String(bytes, StandardCharsets.UTF_8)).ifPresent(record -> {
                assertThat(record.directory()).isEqualTo(TWO);
                assertThat(record.generation()).isEqualTo(17);
                assertThat(record.members()).contains(ONE, TWO);
            });
        }
    }

    @Test
    void aNewerRecordShowsThatADirectoryIsOld() {
        assertThat(record(ONE, 6, ONE).excludes(record(TWO, 5, ONE, TWO))).isTrue();
        assertThat(record(ONE, 5, ONE, TWO).excludes(record(TWO, 5, ONE, TWO))).isFalse();
        // The change of members reached the first one alone, before the second one went on without it.
        assertThat(record(TWO, 6, TWO).excludes(record(ONE, 6, ONE, TWO))).isTrue();
        assertThat(record(ONE, 6, ONE, TWO).excludes(record(TWO, 6, TWO))).isFalse();
    }

    @Test
    void directoriesWithoutACommonMemberWereUsedApart() {
        assertThat(record(ONE, 6, ONE).isApartFrom(record(TWO, 9, TWO))).isTrue();
        assertThat(record(ONE, 5, ONE, TWO).isApartFrom(record(TWO, 9, TWO))).isFalse();
        assertThat(record(ONE, 6, TWO).isApartFrom(record(THREE, 6, THREE))).isFalse();
    }
}
