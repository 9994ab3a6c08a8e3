package io.coffer.common.metadata.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.cluster.HeldOrphans.Item;
import io.coffer.common.metadata.cluster.HeldOrphans.Reason;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class HeldOrphansFormatTest {
    private static final HeldOrphans VALUE = new HeldOrphans(
            1_700_000_000_000L,
            List.of(
                    new Item(new DiskId(new UUID(1, 2)), Reason.MANY, 3, 4096, true),
                    new Item(new DiskId(new UUID(1, 3)), Reason.RESTORED, 5, 6, false),
                    new Item(new DiskId(new UUID(1, 3)), Reason.OLDER, 7, 8, false)));

    private static final String VERSION_1 = """
            coffer-held-orphans: 1
            restored: 1700000000000
            00000000-0000-0001-0000-000000000002 MANY 3 4096 allowed
            00000000-0000-0001-0000-000000000003 RESTORED 5 6 held
            00000000-0000-0001-0000-000000000003 OLDER 7 8 held
            """;

    private static ByteBuffer bytes(String text) {
        return StandardCharsets.US_ASCII.encode(text);
    }

    @Test
    void isThisText() {
        assertThat(VALUE.encode()).isEqualTo(bytes(VERSION_1));
        assertThat(HeldOrphans.decode(bytes(VERSION_1))).isEqualTo(VALUE);
        assertThat(HeldOrphans.decode(HeldOrphans.NONE.encode())).isEqualTo(HeldOrphans.NONE);
    }

    @Test
    void whatANewerReleaseWroteIsNotGuessedAt() {
        assertThatThrownBy(() -> HeldOrphans.decode(bytes(VERSION_1.replace("orphans: 1", "orphans: 2"))))
                .isInstanceOf(IllegalArgumentException.class);
    }
}
