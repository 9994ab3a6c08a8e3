package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real programs on a loop device with two partitions. Only its serial number is made up, and {@code lsblk} is asked for no other device. */
@Tag(Suite.RELEASE)
final class DiskFormatterTest {
    private static final String SERIAL = "LOOP";
    private static final int PARTITION_SECTORS = 32_768;
    private static final Programs REAL = Programs::execute;

    @TempDir
    private Path root;

    private String device = "";
    private String missing = "";
    private Path mountPoint;
    private Path fstab;
    private DiskFormatter formatter;

    @BeforeEach
    void attach() throws Exception {
        assumeTrue(Files.isWritable(Path.of("/dev/loop-control")), "needs root and loop devices");
        assumeTrue(REAL.attempt(List.of("mkfs.xfs", "-V")).exitCode() == 0, "needs xfsprogs");
        root = root.toRealPath();
        mountPoint = root.resolve("disks/1");
        fstab = Files.createDirectory(root.resolve("etc")).resolve("fstab");
        Path image = root.resolve("image");
        try (RandomAccessFile file = new RandomAccessFile(image.toFile(), "rw")) {
            file.write(partitionTable());
            file.setLength(320L << 20);
        }
        device = REAL.run("losetup", "--find", "--show", "--partscan", image.toString());
        REAL.run("partx", "--update", device);
        REAL.run("mkfs.ext4", "-q", device + "p1");
        REAL.run("mkfs.ext4", "-q", "-L", "a\"b\\\n# c", device + "p2");
        formatter = new DiskFormatter(
                new Machine(root, this::execute, List::of, WallClock.SYSTEM, Map.of(), Optional.empty()));
    }

    private static byte[] partitionTable() {
        ByteBuffer sector = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        for (int i = 0; i < 2; i++) {
            int entry = 446 + 16 * i;
            sector.put(entry + 4, (byte) 0x83)
                    .putInt(entry + 8, 2048 + i * PARTITION_SECTORS)
                    .putInt(entry + 12, PARTITION_SECTORS);
        }
        return sector.putShort(510, (short) 0xAA55).array();
    }

    private Programs.Result execute(List<String> command) throws InterruptedException {
        if (command.getFirst().equals(missing)) {
            return new Programs.Result(Programs.NO_RESULT, "", "");
        }
        if (!command.getFirst().equals("lsblk")) {
            return REAL.attempt(command);
        }
        Programs.Result listed =
                REAL.attempt(Stream.concat(command.stream(), Stream.of(device)).toList());
        return new Programs.Result(
                listed.exitCode(),
                listed.output().replaceFirst("\"serial\": ?null", "\"serial\": \" " + SERIAL + "  \""),
                listed.errors());
    }

    @AfterEach
    void detach() throws Exception {
        if (!device.isEmpty()) {
            REAL.attempt(List.of("umount", mountPoint.toString()));
            REAL.run("losetup", "--detach", device);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"xfs", "ext4"})
    void aWipedDiskIsMountedAndItsLineInFstabMountsItAgain(String type) throws Exception {
        missing = type.equals("ext4") ? "mkfs.xfs" : "";
        assertThatThrownBy(() -> formatter.prepare(SERIAL, DiskSurvey.Action.FORMAT, mountPoint))
                .hasMessageContaining("it is not blank");

        formatter.prepare(SERIAL, DiskSurvey.Action.WIPE, mountPoint);

        assertThat(Files.getFileStore(mountPoint).type()).isEqualTo(type);
        Path file = Files.writeString(mountPoint.resolve("file"), "kept");
        assertThatThrownBy(() -> formatter.prepare(SERIAL, DiskSurvey.Action.WIPE, root.resolve("disks/2")))
                .hasMessageContaining("it is mounted at " + mountPoint);
        REAL.run("umount", mountPoint.toString());
        REAL.run("mount", "--fstab", fstab.toString(), mountPoint.toString());
        assertThat(file).hasContent("kept");
    }

    /** A file system that is mounted in a container, or that spans several disks, has no mount point in lsblk either. */
    @Test
    void noPartitionIsErasedWhileAnotherOneIsInHiddenUse() throws Exception {
        Path used = Files.createDirectory(root.resolve("used"));
        REAL.run("mount", device + "p1", used.toString());
        try (OutputStream _ = Files.newOutputStream(used.resolve("open"))) {
            REAL.run("umount", "--lazy", used.toString());

            assertThatThrownBy(() -> formatter.prepare(SERIAL, DiskSurvey.Action.WIPE, mountPoint))
                    .hasMessageContaining("busy");
        }

        assertThat(REAL.run("wipefs", "--no-act", device + "p2")).contains("ext4");
        assertThat(fstab).doesNotExist();
    }
}
