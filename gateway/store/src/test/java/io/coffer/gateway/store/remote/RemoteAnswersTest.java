package io.coffer.gateway.store.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemoteAnswersTest {
    private final RemoteAnswers answers = new RemoteAnswers(100_000, Duration.ZERO);

    private void assertReads(int size, long announced) throws IOException {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        assertThat(answers.read(new ByteArrayInputStream(bytes), announced)).isEqualTo(bytes);
    }

    @ParameterizedTest
    @CsvSource({"0, 0", "10, -1", "16384, 16384", "16384, -1", "50000, -1", "100000, 100000"})
    void anAnswerWithinTheLimitIsWhole(int size, long announced) throws IOException {
        assertReads(size, announced);
    }

    @ParameterizedTest
    @CsvSource({"100001, 100001", "50001, -1"})
    void aLongerOneFails(int size, long announced) {
        assertThatThrownBy(() -> assertReads(size, announced)).hasMessageContaining("too long");
    }

    @Test
    void longAnswersShareTheLimitUntilTheyEnd() throws IOException {
        InputStream stalling = new InputStream() {
            @Override
            public int read() throws IOException {
                assertReads(40_000, 40_000);
                assertThatThrownBy(() -> assertReads(40_001, 40_001)).hasMessageContaining("all the memory");
                assertReads(100, -1);
                throw new IOException("cut off");
            }
        };
        InputStream start = new ByteArrayInputStream(new byte[RemoteAnswers.UNCOUNTED_BYTES]);

        assertThatThrownBy(() -> answers.read(new SequenceInputStream(start, stalling), 60_000))
                .hasMessage("cut off");

        assertReads(100_000, 100_000);
    }
}
