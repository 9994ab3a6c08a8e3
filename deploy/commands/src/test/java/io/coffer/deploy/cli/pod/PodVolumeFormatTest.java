package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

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

    @Test
    void theServerGetsTheFurtherVolumesWithTheirClassesAndNoneIsTouched() throws IOException {
        assertThat(variables("--disk=/disks/ssd=flash", "--disk=/disks/hdd=default"))
                .isEqualTo("""
                COFFER_DISKS=/disks/ssd/disk,/disks/hdd/disk
                COFFER_DISK_CLASSES=/disks/ssd/disk=flash,/disks/hdd/disk=default
                """);
        assertThat(volume).isEmptyDirectory();
    }

    @Test
    void theVolumeOfTheMetadataIsADiskIfNoOtherHasTheDefaultClassOrIfItWasOne() throws IOException {
        assertThat(variables()).isEmpty();
        assertThat(variables("--disk=/disks/ssd=flash")).startsWith("COFFER_DISKS=/data/disk,/disks/ssd/disk\n");
        assertThat(variables("--disk=/disks/hdd=default")).startsWith("COFFER_DISKS=/disks/hdd/disk\n");

        Files.createDirectories(volume.resolve("data/disk"));
        assertThat(variables("--disk=/disks/hdd=default")).startsWith("COFFER_DISKS=/data/disk,/disks/hdd/disk\n");
    }

    private String variables(String... options) throws IOException {
        return CommandLine.populateCommand(new PodDisks(), options)
                .variables(RealFileSystem.at(volume.toString()), "/data");
    }

    private String id() throws IOException {
        return new PodCommand().volumeId(RealFileSystem.at(volume.toString()));
    }
}
