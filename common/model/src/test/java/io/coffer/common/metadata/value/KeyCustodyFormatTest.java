package io.coffer.common.metadata.value;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.DiskId;
import io.coffer.common.metadata.value.KeyCustody.Holding;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class KeyCustodyFormatTest {
    private static final String GOLDEN = """
            coffer-key-custody: 1
            generation: 7
            whole:\s
            00000000-0000-0000-0000-000000000001: 7 exposed
            00000000-0000-0000-0000-000000000002: 5
            00000000-0000-0000-0000-000000000003: 5
            00000000-0000-0000-0000-000000000004: 0 exposed erased
            """;

    private final KeyCustody custody = new KeyCustody(
            7,
            "",
            "",
            Map.of(
                    disk(1), new Holding(7, true, false),
                    disk(2), new Holding(5, false, false),
                    disk(3), new Holding(5, false, false),
                    disk(4), new Holding(0, true, true)));

    private static DiskId disk(int number) {
        return new DiskId(new UUID(0, number));
    }

    @Test
    void itHasItsGoldenBytes() {
        assertThat(UTF_8.decode(custody.encode()).toString()).isEqualTo(GOLDEN);
        assertThat(KeyCustody.decode(UTF_8.encode(GOLDEN))).isEqualTo(custody);
        KeyCustody whole = new KeyCustody(0, "there is one drive: add another", "0a1b2c3d", Map.of());
        assertThat(UTF_8.decode(whole.encode()).toString()).endsWith("add another\nsealing: 0a1b2c3d\n");
        assertThat(KeyCustody.decode(whole.encode())).isEqualTo(whole);
    }

    @Test
    void disksThatLeftTogetherArePartnersAndAnUnknownOneCountsAsExposed() {
        assertThat(custody.hasCurrentShare(disk(1))).isTrue();
        assertThat(custody.hasCurrentShare(disk(2))).isFalse();
        assertThat(custody.partnersOf(disk(2))).containsExactly(disk(3));
        assertThat(custody.partnersOf(disk(4))).isEmpty();
        assertThat(custody.of(disk(5)).hadWholeKey()).isTrue();
    }
}
