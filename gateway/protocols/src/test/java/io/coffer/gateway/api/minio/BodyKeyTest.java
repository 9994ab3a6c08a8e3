package io.coffer.gateway.api.minio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.gateway.access.share.Party;
import io.coffer.gateway.access.share.Turns;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class BodyKeyTest {
    private static final int HEADER = 41;

    /** Fills every array with 0, 1, 2 and so on, which is the salt and the nonce of the known values. */
    private static final RandomGenerator COUNTING = new RandomGenerator() {
        @Override
        public long nextLong() {
            throw new AssertionError("only bytes are asked for");
        }

        @Override
        public void nextBytes(byte[] bytes) {
            for (int i = 0; i < bytes.length; i++) {
                bytes[i] = (byte) i;
            }
        }
    };

    private final SplittableRandom random = new SplittableRandom(1);
    private final BodyKey key = BodyKey.create(BodyKey.Algorithm.PBKDF2_AES, "secret", random);

    @ParameterizedTest
    @CsvSource({
        "ARGON2_AES, 0, 77d015d51c4a2a7095c38a67bc43e151851b",
        "ARGON2_CHACHA, 1, d8609eb884340f192e42da82bebe666631af",
        "PBKDF2_AES, 2, 0a8764cd0986f217a8dcbe54fa3046e9d623"
    })
    void sealsAsTheClientsDo(BodyKey.Algorithm algorithm, byte id, String fragment) {
        BodyKey known = BodyKey.create(algorithm, "minioadmin", COUNTING);
        byte[] sealed = known.seal("{}".getBytes(UTF_8), COUNTING);
        assertThat(sealed[32]).isEqualTo(id);
        assertThat(HexFormat.of().formatHex(sealed, HEADER, sealed.length)).isEqualTo(fragment);
        assertThat(known.open(sealed).orElseThrow()).asString(UTF_8).isEqualTo("{}");
    }

    @ParameterizedTest
    @CsvSource({"0, 1", "16383, 1", "16384, 1", "16385, 2", "32768, 2", "40000, 3"})
    void aFullLastFragmentIsNotFollowedByAnEmptyOne(int length, int fragments) {
        byte[] data = new byte[length];
        random.nextBytes(data);
        byte[] sealed = key.seal(data, random);
        assertThat(sealed).hasSize(HEADER + length + 16 * fragments);
        assertThat(BodyKey.of(sealed, "secret").orElseThrow().open(sealed)).contains(data);
    }

    @Test
    void whatWasCutOrChangedDoesNotOpen() {
        byte[] sealed = key.seal(new byte[20_000], random);
        for (int length : new int[] {0, 40, HEADER, HEADER + 15, HEADER + 16_400, HEADER + 16_405, sealed.length - 1}) {
            assertThat(key.open(Arrays.copyOf(sealed, length)))
                    .as("%d bytes", length)
                    .isEmpty();
        }
        assertThat(BodyKey.of(sealed, "another").orElseThrow().open(sealed)).isEmpty();
        sealed[100] ^= 1;
        assertThat(key.open(sealed)).isEmpty();
        sealed[32] = 3;
        assertThat(BodyKey.of(sealed, "secret")).isEmpty();
    }

    @Test
    void oneKeyIsDerivedAtATime() throws MinioException {
        Derivations derivations =
                new Derivations(new Turns("keys", new Turns.Limits(1, 1, 1, Duration.ZERO)), new Party("one", ""));
        derivations.run(() -> assertThatThrownBy(() -> derivations.run(() -> "second"))
                .isInstanceOfSatisfying(
                        MinioException.class, e -> assertThat(e.code()).isEqualTo("SlowDown")));
        assertThat(derivations.run(() -> "third")).isEqualTo("third");
    }
}
