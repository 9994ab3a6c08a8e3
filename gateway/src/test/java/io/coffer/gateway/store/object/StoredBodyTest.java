package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.Payload;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoredBodyTest {
    @ParameterizedTest
    @CsvSource({"PRECONDITION_FAILED, true", "VERSION_TOO_LOW, false"})
    void aRefusalDiscardsTheBytesUnlessAnEarlierAttemptMayHaveCommitted(Refusal refusal, boolean discards) {
        AtomicBoolean discarded = new AtomicBoolean();

        try (StoredBody body =
                new StoredBody(0, new Payload.Inline(ByteBuffer.allocate(0)), () -> discarded.set(true))) {
            assertThatThrownBy(() -> body.commit(() -> {
                        throw new RefusedException(refusal);
                    }))
                    .isInstanceOf(RefusedException.class);
        }

        assertThat(discarded.get()).isEqualTo(discards);
    }
}
