package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code coffer disk erase} on a {@link LoopHost} whose service does not run. */
@OwnStore
@Tag(Suite.RELEASE)
final class DiskEraseIT {
    private static final UUID ID = new UUID(1, 2);
    private static final long DRIVE_BYTES = (1L << 30) + (16 << 20);

    @TempDir
    private Path directory;

    private LoopHost host;
    private Path mountPoint;

    @BeforeEach
    void plugAndMountADrive() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.XFS);
        host = new LoopHost(directory, "node");
        host.plug(DRIVE_BYTES, "A");
        try (RandomAccessFile drive = new RandomAccessFile(host.device("A"), "rw")) {
            LoopHost.REAL.run("mkfs.ext4", "-q", "-F", host.device("A"), "64M");
            drive.seek(DRIVE_BYTES - 7);
            drive.writeBytes("PAYROLL");
        }
        mountPoint = Files.createDirectories(host.path("disks/1"));
        LoopHost.REAL.run("mount", host.device("A"), mountPoint.toString());
    }

    @AfterEach
    void removeHost() throws Exception {
        if (host != null) {
            host.remove();
        }
    }

    private void unmountAsDiskOfCoffer() throws Exception {
        Files.write(
                mountPoint.resolve(DiskIdentity.FILE_NAME),
                new DiskIdentity(new ClusterId(ID), new NodeId(ID), new DiskId(ID), 1).encode());
        LoopHost.REAL.run("umount", mountPoint.toString());
        LoopFileSystem.dropCopies(mountPoint);
    }

    private void refused(String reason, String... options) {
        LoopHost.Run run = host.erase(options);
        assertThat(run.err()).contains(reason);
        assertThat(run.exitCode()).isOne();
    }

    @Test
    void aDriveThatIsInUseOrMayBeNeededIsLeftAlone() throws Exception {
        refused("it is mounted at", "--yes", "--force", "A");
        unmountAsDiskOfCoffer();
        refused("no whole drive 'B'", "--yes", "B");
        refused("by its serial number, A", "--yes", host.device("A"));
        refused("cannot be asked whether it needs it (this host is not set up for any", "--yes", "A");
        refused("add --yes", "--force", "A");
        assertThat(host.erase("--force", "--dry-run", "A").exitCode()).isZero();
        try (InputStream _ = Files.newInputStream(Path.of(host.device("A")))) {
            refused("has it open", "--yes", "--force", "A");
        }

        LoopHost.REAL.run("mkswap", host.device("A"));
        refused("cannot be examined", "--yes", "A");
        assertThat(host.commands).noneMatch(line -> line.startsWith("blkdiscard"));
    }

    @Test
    void theDriveOfARemovedHostIsOverwrittenToItsLastByte() throws Exception {
        unmountAsDiskOfCoffer();
        Files.writeString(
                Files.createDirectories(host.path("var/lib/coffer/dataserver")).resolve("removed-in-order"),
                "coffer-removed-in-order: 1\n" + new NodeId(ID) + "\n");

        host.failing = line -> line.contains("--offset " + (1L << 30));
        refused("up to 1 GiB cannot be written", "--yes", "A");
        host.failing = line -> line.startsWith("blkdiscard") && !line.contains("--zeroout");
        LoopHost.Run run = host.erase("--yes", "A");

        assertThat(run.out())
                .as(run.err())
                .contains("98 %", "overwritten with zeros", "no discard", "remapped sectors");
        assertThat(isZero(host.path("A"))).isTrue();
    }

    @Test
    void aDriveThatAppearsDuringTheErasureDoesNotGetItsNameOrItsZeros() throws Exception {
        unmountAsDiskOfCoffer();
        String device = host.device("A");
        Path other = host.path("B");
        try (RandomAccessFile image = new RandomAccessFile(other.toFile(), "rw")) {
            image.seek(DRIVE_BYTES - 7);
            image.writeBytes("PAYROLL");
        }
        host.failing = line -> {
            try {
                if (line.contains("--offset " + (1L << 30))) {
                    LoopHost.REAL.run("losetup", "--detach", device);
                    LoopHost.REAL.attempt(List.of("losetup", device, other.toString()));
                }
                // Another program may have taken the loop device.
                return line.startsWith("blkdiscard")
                        && !LoopHost.REAL.run("losetup", device).contains(host.root.toString());
            } catch (SetupException | InterruptedException e) {
                throw new AssertionError(e);
            }
        };

        LoopHost.Run run = host.erase("--yes", "--force", "A");

        assertThat(isZero(other)).as(run.out()).isFalse();
        // Linux has detached the former loop device by now, so the host must not detach it again.
        host.plug(DRIVE_BYTES, "A");
    }

    private static boolean isZero(Path image) throws IOException {
        byte[] zeros = new byte[1 << 20];
        byte[] block = new byte[zeros.length];
        try (InputStream in = Files.newInputStream(image)) {
            while (in.readNBytes(block, 0, block.length) > 0) {
                if (!Arrays.equals(block, zeros)) {
                    return false;
                }
            }
        }
        return true;
    }
}
