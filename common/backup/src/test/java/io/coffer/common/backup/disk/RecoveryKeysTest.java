package io.coffer.common.backup.disk;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.base.VerifyException;
import java.security.SecureRandom;
import org.junit.jupiter.api.Test;

final class RecoveryKeysTest {
    private final RecoveryKey key = RecoveryKey.make(new SecureRandom());
    private final RecoveryKey other = RecoveryKey.make(new SecureRandom());
    private final RecoveryKeys stored = RecoveryKeys.first(key, 100);

    @Test
    void anotherKeyNeedsAHigherGeneration() {
        stored.verifySuccessor(RecoveryKeys.first(other, 101));

        assertThatThrownBy(() -> stored.verifySuccessor(RecoveryKeys.first(other, 100)))
                .isInstanceOf(VerifyException.class);
    }

    @Test
    void theGenerationNeverFalls() {
        assertThatThrownBy(() -> stored.verifySuccessor(RecoveryKeys.first(key, 99)))
                .isInstanceOf(VerifyException.class);
    }
}
