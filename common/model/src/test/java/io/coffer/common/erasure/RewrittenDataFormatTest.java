package io.coffer.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of a pack's index and the mark in its id. */
class RewrittenDataFormatTest {
    private static final PackIndex INDEX = new PackIndex(List.of(new PackIndex.Entry(0x0102030405060708L, 28, 20_480)));
    private static final String BYTES =
            "4350414b" + "00000001" + "0102030405060708" + "0000001c" + "00005000" + "510e78e7";

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }

    @Test
    void anIndexKeepsItsBytes() {
        assertThat(INDEX.encode()).isEqualTo(bytes(BYTES));
        assertThat(PackIndex.decode(bytes(BYTES + "ffff"))).contains(INDEX);
    }

    @Test
    void damagedOrShortBytesAreNoIndex() {
        for (int i = 0; i < BYTES.length() / 2; i++) {
            ByteBuffer damaged = bytes(BYTES);
            damaged.put(i, (byte) ~damaged.get(i));
            assertThat(PackIndex.decode(damaged)).isEmpty();
            assertThat(PackIndex.decode(bytes(BYTES).limit(i))).isEmpty();
        }
    }

    @Test
    void theIdOfAPackIsMarked() {
        ExtentId plain = new ExtentId(7, 0x1111111122222222L);
        assertThat(PackIndex.asPack(plain))
                .isEqualTo(new ExtentId(7, 0x4350414b22222222L))
                .matches(PackIndex::mayBePack);
        assertThat(PackIndex.mayBePack(plain)).isFalse();
    }
}
