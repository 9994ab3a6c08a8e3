package io.coffer.deploy.cli.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assertions;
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
    void onlyANewVolumeGetsTheClassOfTheValues() throws IOException {
        Path used = Files.createDirectories(volume.resolve("disks/used/disk"));
        Files.createFile(used.resolve("lock"));

        assertThat(disks("--disk=/disks/used=flash", "--disk=/disks/new=flash", "--disk=/disks/hdd=default"))
                .containsExactly("/disks/used/disk", "/disks/new/disk", "/disks/hdd/disk");
        assertThat(used.resolve("class")).doesNotExist();
        assertThat(Files.readString(volume.resolve("disks/new/disk/class"))).isEqualTo("flash\n");
        assertThat(Files.readString(volume.resolve("disks/hdd/disk/class"))).isEqualTo("default\n");
    }

    @Test
    void theVolumeOfTheMetadataIsADiskIfNoOtherHasTheDefaultClassOrIfItWasOne() throws IOException {
        assertThat(disks()).isEmpty();
        assertThat(disks("--disk=/disks/ssd=flash")).containsExactly("/data/disk", "/disks/ssd/disk");
        assertThat(disks("--disk=/disks/hdd=default")).containsExactly("/disks/hdd/disk");

        Files.createDirectories(volume.resolve("data/disk"));
        assertThat(disks("--disk=/disks/hdd=default")).containsExactly("/data/disk", "/disks/hdd/disk");
    }

    @Test
    void aVolumeWithErrorsRemainsADiskAndTheNextOneIsPrepared() throws IOException {
        assertThat(logBeside(new Fault.InputOutputError(), Duration.ofMinutes(1)))
                .singleElement()
                .asString()
                .contains("/disks/bad cannot be prepared");
        assertThat(volume.resolve("disks/good/disk/class")).hasContent("flash");
    }

    @Test
    void aHangingVolumeIsNotWaitedFor() throws IOException {
        CompletableFuture<Boolean> end = new CompletableFuture<>();
        try {
            assertThat(logBeside(new Fault.Before(end::join), Duration.ofMillis(100))
                            .getFirst())
                    .contains("/disks/bad", "doesn't answer");
            Awaitility.await().until(() -> Files.exists(volume.resolve("disks/good/disk/class")));
        } finally {
            end.cancel(false);
        }
    }

    private List<String> logBeside(Fault fault, Duration patience) throws IOException {
        FaultyFileSystem root = new FaultyFileSystem(RealFileSystem.at(volume.toString()));
        root.inject(attempt -> attempt.path().startsWith("disks/bad"), fault);
        List<String> log = new ArrayList<>();
        assertThat(CommandLine.populateCommand(new PodDisks(), "--disk=/disks/bad=default", "--disk=/disks/good=flash")
                        .prepare(root, "/data", patience, log::add))
                .containsExactly("/disks/bad/disk", "/disks/good/disk");
        return log;
    }

    private List<String> disks(String... options) throws IOException {
        return CommandLine.populateCommand(new PodDisks(), options)
                .prepare(RealFileSystem.at(volume.toString()), "/data", Duration.ofMinutes(1), Assertions::fail);
    }

    private String id() throws IOException {
        return new PodCommand().volumeId(RealFileSystem.at(volume.toString()));
    }
}
