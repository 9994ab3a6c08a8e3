package io.coffer.common.seal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.bouncycastle.crypto.generators.Argon2BytesGenerator;
import org.bouncycastle.crypto.params.Argon2Parameters;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Argon2Test {
    /** The costs of MinIO's protocol, of backups and of passwords, and some that divide unevenly. */
    @ParameterizedTest
    @CsvSource({"65536, 1, 4", "65536, 3, 4", "8, 1, 1", "19456, 2, 1", "8, 3, 1", "37, 2, 3", "2100, 4, 2"})
    void agreesWithBouncyCastle(int memoryKib, int passes, int lanes) {
        byte[] secret = new byte[200];
        byte[] salt = new byte[16];
        new Random(1).nextBytes(secret);
        new Random(2).nextBytes(salt);
        Argon2BytesGenerator library = new Argon2BytesGenerator();
        library.init(new Argon2Parameters.Builder(Argon2Parameters.ARGON2_id)
                .withVersion(Argon2Parameters.ARGON2_VERSION_13)
                .withMemoryAsKB(memoryKib)
                .withIterations(passes)
                .withParallelism(lanes)
                .withSalt(salt)
                .build());
        byte[] expected = new byte[32];
        library.generateBytes(secret, expected);

        assertThat(new Argon2(memoryKib, passes, lanes).derive(secret, salt, expected.length))
                .isEqualTo(expected);
    }

    @Test
    void aDerivationWaitsForItsMemory() {
        Argon2 cheap = new Argon2(8, 1, 1);
        byte[] expected = cheap.derive(new byte[8], new byte[16], 32);
        CompletableFuture<byte[]> derived;
        int taken = Argon2.FREE_KIB.drainPermits();
        try {
            derived = CompletableFuture.supplyAsync(
                    () -> cheap.derive(new byte[8], new byte[16], 32), Thread::startVirtualThread);
            await().until(Argon2.FREE_KIB::hasQueuedThreads);
            assertThat(derived).isNotDone();
        } finally {
            Argon2.FREE_KIB.release(taken);
        }
        assertThat(derived.join()).isEqualTo(expected);
    }
}
