package io.coffer.deploy.single;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.seal.ClusterKey;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

final class KeyShareFormatTest {
    private static final String FIRST = """
            coffer-key-share: 1
            generation: 7
            fingerprint: 2c3767ec
            directory: /disks/1
            system: /state
            own: AQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQEBAQE=
            sealed: AQQEBAQEBAQEBAQEBARM0Q7+S5BanV7X4LZDGaYbstnJgiube77CONnLuwnZGL6ukS7ehTqthtqkfA66HA==
            checksum: 29323c84
            """;
    private static final String SECOND = """
            coffer-key-share: 1
            generation: 7
            fingerprint: 2c3767ec
            directory: /disks/1
            system: /state
            own: AgICAgICAgICAgICAgICAgICAgICAgICAgICAgICAgI=
            sealed: AQMDAwMDAwMDAwMDA/hhFJr/hDdprfzmZ8wZJKi4M6FNh8/CsqwQvUaqSoZz/XS0qJAhEt1Y6fwx7ZCzpA==
            checksum: 9b8c5100
            """;

    private final ClusterKey key = ClusterKey.of(new byte[ClusterKey.BYTES]);

    /** Fills each request with its number. */
    private static final class Counting extends SecureRandom {
        private byte next;

        @Override
        public void nextBytes(byte[] bytes) {
            Arrays.fill(bytes, ++next);
        }
    }

    private static KeyShare decode(String text) {
        return KeyShare.decode(text.getBytes(UTF_8)).orElseThrow();
    }

    @Test
    void sharesHaveTheirGoldenBytesAndOpenTheKeyOnlyTogether() {
        assertThat(KeyShare.split(key, 7, 2, List.of("/disks/1"), "/state", new Counting()))
                .map(share -> new String(share.encode(), UTF_8))
                .containsExactly(FIRST, SECOND);
        assertThat(decode(FIRST).openWith(decode(SECOND))).contains(key);
        assertThat(decode(SECOND).openWith(decode(FIRST))).contains(key);
        assertThat(decode(FIRST).openWith(decode(FIRST))).isEmpty();
        assertThat(KeyShare.fileOf(7)).isEqualTo("cluster.key.share-7");
    }

    @Test
    void everyFlippedBitIsNoticed() {
        byte[] content = FIRST.getBytes(UTF_8);
        for (int bit = 0; bit < 8 * content.length; bit++) {
            byte[] damaged = content.clone();
            damaged[bit / 8] ^= (byte) (1 << bit % 8);
            assertThat(KeyShare.decode(damaged)).isEmpty();
        }
    }

    @Test
    void aSealedFileHasItsGoldenBytes() throws Exception {
        CrashableFileSystem stored = new CrashableFileSystem();
        new KeyFiles(stored, key.sealer(new Counting()), _ -> true).replace("key.pem", "secret".getBytes(UTF_8));
        assertThat(stored.list("")).containsExactly("key.pem.sealed");
        assertThat(HexFormat.of().formatHex(stored.readSmall("key.pem.sealed", 100)))
                .isEqualTo("010101010101010101010101010625a0181ffd85a828ebf3d7ca9635095ba819b82ee1");
    }
}
