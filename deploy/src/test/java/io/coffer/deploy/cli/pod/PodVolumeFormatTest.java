package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The bytes of docs/internals/formats/pod-volume.md. */
final class PodVolumeFormatTest {
    @TempDir
    private Path volume;

    @Test
    void theIdIsFourBytesThatAreWrittenOnce() throws IOException {
        Path file = volume.resolve("node/volume-id");
        assertThat(id()).hasSize(8).isEqualTo(HexFormat.of().formatHex(Files.readAllBytes(file)));

        Files.write(file, new byte[] {0x0a, 0x1b, 0x2c, (byte) 0xfd});
        assertThat(id()).isEqualTo("0a1b2cfd");
    }

    private String id() throws IOException {
        return new PodCommand().volumeId(RealFileSystem.at(volume.toString()));
    }
}
