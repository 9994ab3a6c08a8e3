package io.coffer.deploy.role;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.coffer.common.id.DiskId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.DiskConfig;
import io.coffer.deploy.hardware.FakeHost;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SharedFileSystemsTest {
    @TempDir
    private Path directory;

    private String path(String name) {
        return directory.resolve(name).resolve("disk").toString();
    }

    @Test
    void directoriesOnOneFileSystemCountItsSpaceOnce() throws Exception {
        SharedFileSystems files = SharedFileSystems.of(
                List.of(DiskConfig.of(path("a")), DiskConfig.of(path("b")), DiskConfig.of(path("c"))));
        long total = RealFileSystem.at(directory).space().totalBytes();
        RealFileSystem one = files.at(path("a"));
        one.createDirectories("");
        assertThat(one.space().totalBytes()).isEqualTo(total / 3);
        assertThat(one.space().usableBytes()).isLessThanOrEqualTo(total / 3);
        assertThat(one.backing().drive()).as("the drive for placement").isEmpty();
        assertThat(one.backing().device())
                .isNotEmpty()
                .isEqualTo(files.at(path("b")).backing().device());
    }

    @Test
    void directoriesOnOneFileSystemAreOneDriveForPlacementIfThereIsAnother(@TempDir Path root) throws Exception {
        directory = directory.toRealPath();
        FakeHost host = new FakeHost(root);
        host.nvme("nvme0n1", "INTEL", "SHARED");
        host.nvme("nvme1n1", "INTEL", "OTHER");
        host.mount("nvme0n1", directory.toString());
        host.mount("nvme1n1", directory.resolve("c").toString());
        System.setProperty(FakeHost.ROOT_PROPERTY, root.toString());
        try {
            assertThat(drives("a", "b")).containsExactly("", "");
            assertThat(drives("a", "b", "c")).containsExactly("SHARED", "SHARED", "OTHER");
        } finally {
            System.clearProperty(FakeHost.ROOT_PROPERTY);
        }
    }

    @Test
    void theSubvolumesOfBtrfsAreOneFileSystem(@TempDir Path root) throws Exception {
        // Like two subvolumes, these directories have different device numbers.
        String one = directory.toRealPath().toString();
        String other = "/proc";
        FakeHost host = new FakeHost(root);
        host.mountLine("31 20 0:45 / / rw - btrfs /dev/sda1 rw");
        System.setProperty(FakeHost.ROOT_PROPERTY, root.toString());
        try {
            SharedFileSystems files = SharedFileSystems.of(List.of(DiskConfig.of(one), DiskConfig.of(other)));
            assertThat(files.at(one).space().totalBytes())
                    .isEqualTo(RealFileSystem.at(one).space().totalBytes() / 2);
            assertThat(files.at(one).backing()).isEqualTo(files.at(other).backing());
        } finally {
            System.clearProperty(FakeHost.ROOT_PROPERTY);
        }
    }

    private List<String> drives(String... names) {
        List<String> paths = Stream.of(names).map(this::path).toList();
        SharedFileSystems files =
                SharedFileSystems.of(paths.stream().map(DiskConfig::of).toList());
        return paths.stream().map(path -> files.at(path).backing().drive()).toList();
    }

    @Test
    void aDiskThatIsNotMountedSharesNothingUntilItIsThere() throws Exception {
        DiskConfig missing = new DiskConfig(path("b"), Optional.of(new DiskId(new UUID(1, 1))));
        SharedFileSystems files = SharedFileSystems.of(List.of(DiskConfig.of(path("a")), missing));
        RealFileSystem one = files.at(path("a"));
        one.createDirectories("");
        long total = RealFileSystem.at(directory).space().totalBytes();
        assertThat(one.space().totalBytes()).isEqualTo(total);

        RealFileSystem back = files.at(path("b"));
        back.createDirectories("");
        assertThat(back.space().totalBytes()).isEqualTo(total / 2);
        assertThat(one.space().totalBytes()).isEqualTo(total / 2);
    }

    @Test
    void aDiskThatHasLeftItsDeviceNoLongerSharesIt() throws Exception {
        assumeFalse(Files.getFileStore(directory).type().equals("btrfs"), "the table of mounts does not follow links");
        SharedFileSystems files = SharedFileSystems.of(List.of(DiskConfig.of(path("a")), DiskConfig.of(path("b"))));
        RealFileSystem one = files.at(path("a"));
        one.createDirectories("");

        Path elsewhere = Files.createSymbolicLink(directory.resolve("b"), Path.of("/proc"));
        files.at(path("b"));
        Files.delete(elsewhere);
        assertThat(one.space().totalBytes())
                .isEqualTo(RealFileSystem.at(directory).space().totalBytes());
    }
}
