package io.coffer.common.text;

import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SavedTextTest {
    @Test
    void everyEncodingOfAnEditorIsTheSameText() throws IOException {
        String text = "{\"größe\": 1}\r\n";
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            for (String mark : charset.equals(UTF_8) ? List.of("", "\ufeff") : List.of("\ufeff")) {
                byte[] saved = (mark + text).getBytes(charset);
                assertThat(SavedText.decode(ByteBuffer.wrap(saved)))
                        .as("%s %s", charset, mark)
                        .isEqualTo(text);
                assertThat(SavedText.decodeLeniently(saved)).isEqualTo(text);
            }
        }
        byte[] latin = {'a', (byte) 0xfc, 'b'};
        assertThatThrownBy(() -> SavedText.decode(ByteBuffer.wrap(latin)))
                .hasMessage("line 1, column 2 isn't in UTF-8");
        assertThat(SavedText.decodeLeniently(latin)).isEqualTo("a\ufffdb");
        assertThat(SavedText.decode(ByteBuffer.allocate(0))).isEmpty();
    }

    @Test
    void utf16WithoutAMarkIsRefusedWithTheCause() {
        for (Charset charset : List.of(UTF_16LE, UTF_16BE)) {
            byte[] saved = "secret".getBytes(charset);
            String cause = "UTF-16 without a byte-order mark";
            assertThatThrownBy(() -> SecretText.decode(saved)).hasMessageContaining(cause);
            assertThatThrownBy(() -> SavedText.decodeLeniently(saved)).hasMessageContaining(cause);
            assertThatThrownBy(() -> SavedText.toUtf8(saved)).hasMessageContaining(cause);
            assertThatThrownBy(() -> SavedText.lines(new ByteArrayInputStream(saved)))
                    .hasMessageContaining(cause);
        }
    }

    @Test
    void onlyTextWithAMarkIsConverted() throws IOException {
        byte[] binary = {0x30, (byte) 0x82, 0, 1};
        assertThat(SavedText.toUtf8(binary)).isSameAs(binary);
        assertThat(SavedText.toUtf8("\ufeff-----BEGIN".getBytes(UTF_16LE))).isEqualTo("-----BEGIN".getBytes(UTF_8));
    }

    @Test
    void aSecretAlsoLosesTheSpacesThatNobodySees() {
        assertThat(SecretText.strip("\u00a0 \u200b30\u202f\r\n")).isEqualTo("30");
        assertThat(SecretText.strip(" \ufeff ")).isEmpty();
        assertThat(SecretText.strip("a b")).isEqualTo("a b");
    }

    @Test
    void whatIsMistakenIsNamedWithItsPlace() {
        String text = "a:\n  b: \u201cc\u201d";
        assertThat(SavedText.lookAlike(text, 0, text.length()))
                .isEqualTo("line 2, column 6 has U+201C LEFT DOUBLE QUOTATION MARK");
        assertThat(SavedText.lookAlike("plain 'text' - \"all\"", 0, 100)).isNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void linesKeepTheirSpacesButNotTheByteOrderMark(String charset) throws IOException {
        byte[] saved = "\ufeff first \r\nsecond".getBytes(Charset.forName(charset));

        assertThat(SavedText.lines(new ByteArrayInputStream(saved)).lines()).containsExactly(" first ", "second");
    }
}
