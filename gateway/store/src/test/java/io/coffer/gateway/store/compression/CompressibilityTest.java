package io.coffer.gateway.store.compression;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Layer;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompressibilityTest {
    private static final Switches ON = Switches.of(Layer.EMPTY.with(Switch.COMPRESSION, Choices.Compression.ZSTD));

    @Test
    void itTakesTheSwitch() {

        assertThat(Compressibility.isWorthTrying(ON, ObjectAttributes.EMPTY)).isTrue();
        assertThat(Compressibility.isWorthTrying(Switches.DEFAULT, ObjectAttributes.EMPTY))
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            text/plain; charset=utf-8 | identity       | true
            application/octet-stream  | ''             | true
            image/svg+xml             | ''             | true
            ;                         | ,              | true
            Image/JPEG ; q=1          | ''             | false
            video/mp4                 | ''             | false
            text/plain                | identity, GZip | false
            """)
    void whatItsHeadersShowToBeCompressedIsNotTried(String type, String encoding, boolean tried) {
        ObjectAttributes attributes =
                new ObjectAttributes(Map.of("content-type", type, "content-encoding", encoding), Map.of());

        assertThat(Compressibility.isWorthTrying(ON, attributes)).isEqualTo(tried);
    }
}
