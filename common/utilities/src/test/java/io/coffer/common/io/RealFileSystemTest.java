package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RealFileSystemTest extends FileSystemContract {
    private static final int MIB = 1024 * 1024;

    @TempDir
    Path directory;

    @Override
    protected FileSystem newFileSystem() {
        return RealFileSystem.at(directory);
    }

    @Test
    void systemCallsAreUsedOnLinux() {
        assumeTrue(System.getProperty("os.name").equals("Linux"));
        assertThat(Libc.instance()).isPresent();
    }

    @Test
    void whatCannotBeLookedAtIsNotTakenForMissing() throws Exception {
        Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));
        assertThatThrownBy(() -> files.exists("loop/file")).isInstanceOf(IOException.class);
        Files.createFile(directory.resolve("file"));
        assertThat(files.exists("file/below")).isFalse();
        assertThat(files.exists("missing/below")).isFalse();
    }

    @Test
    void destroyLeavesContentThatOtherNamesStillUse() throws Exception {
        Path outside = Files.writeString(directory.resolve("outside"), "kept");
        Path tree = Files.createDirectory(directory.resolve("tree"));
        Files.createLink(tree.resolve("hard"), outside);
        Files.createSymbolicLink(tree.resolve("soft"), outside);
        Files.createSymbolicLink(tree.resolve("up"), directory);
        Path key = Files.writeString(tree.resolve("key"), "secret");
        Files.createLink(tree.resolve("key-again"), key);
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("r--------"));
        try (var opened = Files.newInputStream(key)) {
            files.destroy("tree");
            assertThat(opened.readAllBytes()).hasSize(6).containsOnly(0);
        }
        assertThat(outside).hasContent("kept");
        assertThat(files.list("")).containsExactly("outside");
    }

    @Test
    void aReplacedSecretLeavesContentThatOtherNamesStillUse() throws Exception {
        Path outside = Files.writeString(directory.resolve("outside"), "kept");
        Files.createSymbolicLink(directory.resolve("soft"), outside);
        files.replaceSecret("soft", new byte[] {1});
        Files.createLink(directory.resolve("hard"), outside);
        files.replaceSecret("hard", new byte[] {2});
        assertThat(outside).hasContent("kept");
        assertThat(files.readSmall("soft", 1)).containsExactly(1);
        assertThat(files.readSmall("hard", 1)).containsExactly(2);
    }

    @Test
    void onlyItsOwnerMayEnterAPrivateDirectory() throws Exception {
        RealFileSystem.at(directory).createPrivateDirectory("private");
        assertThat(Files.getPosixFilePermissions(directory.resolve("private")))
                .isEqualTo(PosixFilePermissions.fromString("rwx------"));
    }

    @Test
    void failuresSayMoreThanThePath() throws Exception {
        assertThatThrownBy(() -> files.open("none", OpenMode.READ))
                .hasMessageEndingWith("none: no such file or directory");
        assertThatThrownBy(() -> files.list("none")).hasMessageEndingWith("none: no such file or directory");
    }

    @Test
    void aRefusedPermissionIsNamed() throws Exception {
        Path closed = Files.createDirectory(
                directory.resolve("closed"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r-xr-xr-x")));
        assumeFalse(Files.isWritable(closed)); // the superuser may write everywhere
        assertThatThrownBy(() -> files.createDirectories("closed/new")).hasMessageEndingWith("new: permission denied");
        Files.setPosixFilePermissions(directory.resolve("closed"), PosixFilePermissions.fromString("r--------"));
        assertThatThrownBy(() -> files.exists("closed/new")).hasMessageEndingWith("new: permission denied");
    }

    @Test
    void itTellsWhetherEveryUserMayReadAFile() throws Exception {
        Path file = Files.createFile(
                directory.resolve("secret"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-r-----")));
        RealFileSystem real = RealFileSystem.at(directory);
        assertThat(real.isReadableByAll("secret")).isFalse();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        assertThat(real.isReadableByAll("secret")).isTrue();
    }

    @Test
    void aPunchedHoleGivesItsBlocksBack() throws Exception {
        try (StorageFile file = files.open("data", OpenMode.CREATE)) {
            assumeTrue(file.supportsPunchHole());
            file.write(ByteBuffer.allocate(4 * MIB), 0);
            file.sync();
            long before = allocatedBytes("data");
            file.punchHole(MIB, 2 * MIB);
            assertThat(before).isGreaterThanOrEqualTo(4 * MIB);
            assertThat(allocatedBytes("data")).isLessThanOrEqualTo(before - 2 * MIB);
        }
    }

    @Test
    void allocatedSpaceIsTakenFromTheDisk() throws Exception {
        try (StorageFile file = files.open("data", OpenMode.CREATE)) {
            assumeTrue(file.supportsPunchHole()); // such a file system has fallocate
            file.allocate(0, 4 * MIB);
            assertThat(allocatedBytes("data")).isGreaterThanOrEqualTo(4 * MIB);
        }
    }

    @Test
    void uncachedWritesLeaveNothingInThePageCache() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/fincore")));
        assumeTrue(takesDirectWrites());
        ByteBuffer data = ByteBuffer.allocateDirect(2 * MIB).alignedSlice(StorageFile.UNCACHED_ALIGNMENT);
        try (StorageFile file = files.open("data", OpenMode.CREATE)) {
            file.write(data.slice(0, MIB), 0);
            assertThat(cachedBytes("data")).isEqualTo(MIB);
            file.writeUncached(data.slice(0, MIB), 0);
            file.writeUncached(data.slice(0, MIB), MIB);
            assertThat(cachedBytes("data")).isZero();
            file.writeUncached(data.slice(1, 100), 0);
            assertThat(cachedBytes("data")).isPositive();
        }
    }

    private boolean takesDirectWrites() throws Exception {
        String target = "of=" + directory.resolve("probe");
        Process type = new ProcessBuilder("stat", "-f", "-c", "%T", directory.toString()).start();
        boolean inMemory = new String(type.getInputStream().readAllBytes()).contains("tmpfs");
        Process dd = new ProcessBuilder("dd", "if=/dev/zero", target, "bs=4096", "count=1", "oflag=direct").start();
        return dd.waitFor() == 0 && !inMemory;
    }

    private long cachedBytes(String name) throws Exception {
        Process fincore = new ProcessBuilder(
                        "/usr/bin/fincore",
                        "-b",
                        "-n",
                        "-o",
                        "RES",
                        directory.resolve(name).toString())
                .start();
        return Long.parseLong(new String(fincore.getInputStream().readAllBytes()).trim());
    }

    private long allocatedBytes(String name) throws Exception {
        Process stat = new ProcessBuilder(
                        "stat", "-c", "%b %B", directory.resolve(name).toString())
                .start();
        String[] blocks =
                new String(stat.getInputStream().readAllBytes()).trim().split(" ");
        return Long.parseLong(blocks[0]) * Long.parseLong(blocks[1]);
    }

    @Test
    void theLockHoldsAgainstAnotherProcess() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/flock")));
        try (FileSystem.Lock lock = files.lock("lock")) {
            assertThat(lock).isNotNull();
            assertThat(otherProcessLocks()).isFalse();
        }
        assertThat(otherProcessLocks()).isTrue();
    }

    private boolean otherProcessLocks() throws Exception {
        Process flock = new ProcessBuilder(
                        "flock", "--nonblock", directory.resolve("lock").toString(), "true")
                .start();
        assertThat(flock.waitFor(1, TimeUnit.MINUTES)).isTrue();
        return flock.exitValue() == 0;
    }

    @Test
    void filesAreTheOwnersAlone() throws IOException {
        files.replace("secret", new byte[1]);
        assertThat(Files.getPosixFilePermissions(directory.resolve("secret"))).hasSize(2);
    }

    @Test
    void aDirectoryThatDoesNotExistYetIsCreatedWithItsParents() throws IOException {
        FileSystem later = RealFileSystem.at(directory.resolve("x/y").toString());
        later.createDirectories("");
        later.replace("f", new byte[1]);
        assertThat(directory.resolve("x/y/f")).exists();
        assertThat(later.realPath("f")).contains(directory.resolve("x/y/f").toString());
    }

    @Test
    void linksAreNotFollowedWhenDeleting() throws IOException {
        Path outside = Files.createDirectory(directory.resolve("outside"));
        Files.createFile(outside.resolve("precious"));
        files.createDirectories("inside");
        Files.createSymbolicLink(directory.resolve("inside/link"), outside);
        files.deleteRecursively("inside");
        assertThat(outside.resolve("precious")).exists();
    }

    @Test
    void aFullDeviceIsNoSpace() throws IOException {
        assumeTrue(Files.isWritable(Path.of("/dev/full")));
        try (StorageFile full = RealFileSystem.at("/dev").open("full", OpenMode.READ_WRITE)) {
            assertThatThrownBy(() -> full.write(ByteBuffer.allocate(1), 0)).isInstanceOf(NoSpaceException.class);
        }
    }

    @Test
    void whatIsKeptForOthersIsNotUsable() throws Exception {
        FileSystem.Space all = RealFileSystem.at(directory).space();
        FileSystem kept = RealFileSystem.at(directory).keeping(_ -> 1L << 50);
        assertThat(kept.space()).isEqualTo(new FileSystem.Space(all.totalBytes(), 0));
        kept.createDirectories("sub");
        assertThat(kept.subdirectory("sub").space().usableBytes()).isZero();
    }

    @Test
    void aCachedReadFetchesNothingAndLeavesTheAccessTime() throws Exception {
        Path path = directory.resolve("cold");
        try (StorageFile file = files.open("cold", OpenMode.CREATE);
                FileChannel channel = FileChannel.open(path);
                Arena arena = Arena.ofConfined()) {
            file.prepareCachedReads();
            file.write(ByteBuffer.allocate(4 * MIB), 0);
            file.sync();
            ByteBuffer piece = ByteBuffer.allocateDirect(64 << 10);
            assumeTrue(file.readCached(piece, 100), "this system can't tell what is in the page cache");
            file.dropCache();
            MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, 4 * MIB, arena);
            assumeTrue(!pages.isLoaded(), "the file system keeps everything in memory");
            Files.setAttribute(path, "lastAccessTime", FileTime.fromMillis(0));

            file.readFully(piece.clear(), 0);
            assertThat(file.readCached(piece.clear(), 0)).isTrue();
            assertThat(file.readCached(piece.clear(), 1)).isFalse();
            assertThat(file.readCached(piece.clear(), MIB)).isFalse();

            // This waits for the drive, so that any read which the others have started has ended too.
            file.readFully(piece.clear(), 3 * MIB);
            assertThat(pages.asSlice(64 << 10, 1).isLoaded()).isFalse();
            assertThat(pages.asSlice(MIB, 1).isLoaded()).isFalse();
            assertThat(Files.getAttribute(path, "lastAccessTime")).isEqualTo(FileTime.fromMillis(0));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "4.18.0-553.el8, false",
        "5.4.0, false",
        "5.9, true",
        "5.14.0-503.el9, true",
        "6.1.0-37-amd64, true",
        "6.12.48+deb13, false",
        "6.40.1, false",
        "7.3.0, false"
    })
    void onlySomeKernelsAreTrustedWithoutCachestat(String release, boolean trusted) {
        assertThat(Libc.nowaitStartsNoIo(release)).isEqualTo(trusted);
    }

    @ParameterizedTest
    @CsvSource({"74, Bad message", "117, Structure needs cleaning"})
    void aDamagedFileSystemCountsAsDamageAndGetsAdviceOnce(int errno, String text) {
        for (IOException failure : List.of(Libc.failure("read", "file", errno), new IOException("file: " + text))) {
            assertThat(DamagedFileException.isBadSector(failure)).isTrue();
            assertThat(new DamagedFileException("file", String.valueOf(failure.getMessage())).getMessage())
                    .containsOnlyOnce("xfs_repair");
        }
        assertThat(DamagedFileException.isBadSector(Libc.failure("open", "file", 24)))
                .isFalse();
    }

    /** Linux would cut a single advice of this length short. */
    @Test
    void aLongRangeIsPrefetchedAsAWhole() throws Exception {
        try (StorageFile file = files.open("cold", OpenMode.CREATE);
                FileChannel channel = FileChannel.open(directory.resolve("cold"));
                Arena arena = Arena.ofConfined()) {
            file.write(ByteBuffer.allocate(8 * MIB), 0);
            file.sync();
            file.dropCache();
            MemorySegment pages = channel.map(FileChannel.MapMode.READ_ONLY, 0, 8 * MIB, arena);
            assumeTrue(!pages.isLoaded(), "the file system keeps everything in memory");
            file.prefetch(0, 8 * MIB);
            Awaitility.await().pollInSameThread().until(pages::isLoaded);
        }
    }
}
