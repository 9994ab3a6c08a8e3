package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A second read of a FIFO would wait for ever, and cannot be interrupted. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class GivenFileTest {
    @TempDir
    Path directory;

    @Test
    void aPipeIsReadOnceAndRemembered() throws Exception {
        String pipe = Fifo.with(directory.resolve("pipe"), "\ufeff secret\r\n".getBytes(StandardCharsets.UTF_16LE));

        assertThat(GivenFile.text(pipe, 100)).isEqualTo("secret");
        assertThat(GivenFile.text(pipe, 100)).isEqualTo("secret");
    }

    @Test
    void aRegularFileIsReadAgain() throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first");
        assertThat(GivenFile.text(file.toString(), 100)).isEqualTo("first");

        Files.writeString(file, "second");

        assertThat(GivenFile.text(file.toString(), 100)).isEqualTo("second");
    }

    @Test
    void aPipeThatIsTooLongIsNeverReadInPart() throws Exception {
        String pipe = Fifo.with(directory.resolve("pipe"), new byte[20]);

        assertThatThrownBy(() -> GivenFile.read(pipe, 10)).hasMessage(pipe + " has more than 10 bytes");
        assertThatThrownBy(() -> GivenFile.read(pipe, 100)).hasMessage(pipe + " has more than 10 bytes");
    }

    @Test
    void aRefusalNamesTheFileAndTheCause() throws IOException {
        String absent = directory.resolve("absent").toString();
        Path latin = Files.writeString(directory.resolve("latin"), "größe", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> GivenFile.read(absent, 10))
                .isInstanceOf(FileNotFoundException.class)
                .hasMessage("there is no file " + absent);
        assertThatThrownBy(() -> GivenFile.read(directory.toString(), 10)).hasMessage(directory + " is a directory");
        assertThatThrownBy(() -> GivenFile.text(latin.toString(), 10))
                .hasMessage(latin + ": line 1, column 3 isn't in UTF-8");
    }
}
