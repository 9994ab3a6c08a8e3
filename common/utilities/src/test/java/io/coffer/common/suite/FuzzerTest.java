package io.coffer.common.suite;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fuzzer finds planted faults. */
@Tag(Suite.FEATURES)
final class FuzzerTest {
    private static Fuzzer fuzzer(String sample, Fuzzer.Parser parser) {
        return new Fuzzer("planted", List.of(sample), 32 << 10, IOException.class, parser);
    }

    private static void finds(String fault, String sample, Fuzzer.Parser parser) {
        assertThatThrownBy(() -> fuzzer(sample, parser).run(1, 2000)).hasMessageContaining(fault);
    }

    @Test
    void aNumberThatOverflows() {
        finds("NumberFormatException", "size=10", input -> {
            if (input.matches("size=[0-9]+")) {
                assertThat(Integer.parseInt(input.substring("size=".length()))).isNotNegative();
            }
        });
    }

    @Test
    void aDeclaredLengthThatIsBelieved() {
        finds("too much memory", "\0\0\0\1a", input -> {
            int length = input.length() < 4
                    ? 0
                    : ByteBuffer.wrap(Fuzzer.bytes(input)).getInt();
            assertThat(new byte[Math.clamp(length, 0, 64 << 20)]).isNotNull();
        });
    }

    @Test
    void aPatternThatRecurses() {
        finds("StackOverflowError", "a.min.js", input -> {
            if (!input.matches("\\w+(\\.\\w+)+")) {
                throw new IOException("refused");
            }
        });
    }

    @Test
    void aPatternThatGoesBack() {
        Fuzzer fuzzer = fuzzer("a", input -> assertThat(input.matches("a*a*b")).isFalse());
        assertThatThrownBy(() -> fuzzer.check(new Mutant("", "a", 5000, ""), true))
                .hasMessageContaining("too much work");
    }

    @Test
    void aSeedDecidesTheInputs() {
        List<List<String>> runs = List.of(new ArrayList<>(), new ArrayList<>());
        for (List<String> inputs : runs) {
            fuzzer("a=1&b=2", inputs::add).run(7, 100);
        }
        assertThat(runs.getFirst()).hasSameElementsAs(runs.getLast());
    }
}
