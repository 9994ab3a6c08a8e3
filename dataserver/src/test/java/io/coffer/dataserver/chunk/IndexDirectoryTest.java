package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.index.IndexPlaces;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Random;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.NullAndEmptySource;
import org.junit.jupiter.params.provider.ValueSource;

/** Indexes on another drive than their disk. A rebuilt index is recognised by its doubt. */
final class IndexDirectoryTest {
    private final CrashableFileSystem machine = new CrashableFileSystem();
    private FileSystem files = machine;
    private long starts;

    private OpenStore open(@Nullable String setting) throws Exception {
        return OpenStore.on(
                files.subdirectory("disk"),
                new IndexPlaces(Optional.ofNullable(setting), files::subdirectory),
                ++starts);
    }

    private static void put(OpenStore store, int number) throws ChunkException {
        store.put(store.address(number), OpenStore.bytes(number, 100));
        store.settle();
    }

    /** Checks that the disk has exactly so many chunks, and adds one. */
    private void run(@Nullable String setting, int chunks, boolean rebuilt) throws Exception {
        try (OpenStore store = open(setting)) {
            assertThat(store.store.doubts()).hasSize(rebuilt ? 1 : 0);
            store.store.doubts().forEach(doubt -> doubt.reported().run());
            assertThat(store.store.list(store.id(), null, Long.MAX_VALUE, 100)).hasSize(chunks);
            for (int number = 0; number < chunks; number++) {
                assertThat(store.get(store.address(number), 100)).isEqualTo(OpenStore.bytes(number, 100));
            }
            put(store, chunks);
        }
    }

    private void begin(String setting) throws Exception {
        files.createDirectories("flash");
        files.createDirectories("other");
        run(setting, 0, false);
    }

    private void copy(String from, String to) throws IOException {
        files.deleteRecursively(to);
        files.createDirectories(to);
        for (String name : files.list(from)) {
            if (name.matches("index|segments|.*-.*")) {
                copy(from + "/" + name, to + "/" + name);
            } else {
                files.replace(to + "/" + name, files.readSmall(from + "/" + name, 1 << 20));
            }
        }
    }

    @Test
    void aRealIndexFollowsTheSettingWithoutARebuild(@TempDir Path directory) throws Exception {
        files = RealFileSystem.at(directory);
        begin("");
        run("flash", 1, false);
        run(null, 2, false);
        assertThat(files.list("disk/index")).containsExactly("link");
        files.rename("flash", "remounted");
        run("remounted", 3, false);
        run("other", 4, false);
        assertThat(files.list("remounted")).isEmpty();
        assertThat(files.list("other")).hasSize(1);
        run("", 5, false);
        assertThat(files.list("other")).isEmpty();
    }

    @Tag(Suite.STORAGE)
    @ParameterizedTest
    @ValueSource(strings = {"", "flash"})
    void aServerOnACopyOfTheDiskLeavesTheIndexOfTheRunningOneAlone(String setting, @TempDir Path directory)
            throws Exception {
        files = RealFileSystem.at(directory);
        begin("flash");
        copy("disk", "image");
        try (OpenStore original = open("flash")) {
            if (setting.isEmpty()) {
                copy("disk", "image"); // This copy matches the index.
            }
            IndexPlaces places = new IndexPlaces(Optional.of(setting), files::subdirectory);
            try (OpenStore second = OpenStore.on(files.subdirectory("image"), places, ++starts)) {
                assertThat(second.get(second.address(0), 100)).isEqualTo(OpenStore.bytes(0, 100));
            }
            put(original, 1);
        }

        run("flash", 2, false);
    }

    @Tag(Suite.STORAGE)
    @ParameterizedTest
    @CsvSource({"'',flash", "flash,''", "flash,flash"})
    void noPowerCutCostsARebuild(String before, String after) throws Exception {
        boolean cut = true;
        for (int sync = 1; cut; sync++) {
            CrashableFileSystem host = new CrashableFileSystem();
            files = host;
            begin(before);
            host.powerOffAtSync(host.syncs() + sync);
            Throwable failure = catchThrowable(() -> open(after).close());
            cut = host.isOff();
            assertThat(cut || failure == null).isTrue();
            host.crash(new Random(sync));
            host.powerOffAtSync(Long.MAX_VALUE);
            run(sync % 2 == 0 ? before : after, 1, false);
        }
    }

    @ParameterizedTest
    @CsvSource({"disk,1", "flash,2"})
    void anImageFromEarlierInTheSameRunDoesNotMatch(String drive, int chunks) throws Exception {
        begin("flash");
        try (OpenStore store = open("flash")) {
            copy(drive, "image");
            put(store, 1);
        }
        copy("image", drive);

        run("flash", chunks, true);
    }

    @Test
    void anIndexThatStayedBehindWhileItsDiskWasInAnotherHostIsRebuilt() throws Exception {
        begin("flash");
        files.rename("flash", "home");
        files.createDirectories("flash");
        run("flash", 1, true);
        copy("home", "flash");

        run("flash", 2, true);
    }

    @Test
    void anUnmountedDriveIsNamedAndChangesNothing() throws Exception {
        begin("flash");
        files.rename("flash", "away");
        assertThatThrownBy(() -> open("flash"))
                .hasMessageStartingWith("the index directory flash cannot be used: it does not exist. Mount");
        files.rename("away", "flash");

        run("flash", 1, false);
    }

    @ParameterizedTest
    @NullAndEmptySource
    void aLostDriveLosesNoChunk(@Nullable String setting) throws Exception {
        begin("flash");
        files.deleteRecursively("flash");

        run(setting, 1, true);
    }

    @Test
    void anIndexStaysOnItsDiskIfTheDirectoryIsMissing() throws Exception {
        begin("");
        run("typo", 1, false);

        assertThat(files.exists("typo")).isFalse();
    }

    @Test
    void aFullDriveIsNamedUntilItHasRoom() throws Exception {
        FaultyFileSystem faulty = new FaultyFileSystem(machine);
        files = faulty;
        begin("flash");
        try (OpenStore store = open("flash")) {
            faulty.inject(
                    attempt -> attempt.operation().changing() && attempt.path().startsWith("flash"),
                    new Fault.NoSpace());
            ChunkAddress chunk = store.address(1, new VolumeId(99), 1);
            store.put(chunk, OpenStore.bytes(1, 100));
            Awaitility.await().until(() -> store.disk.status().state() == Disk.State.READ_ONLY);
            store.disk.reclaim().checkSpace();
            assertThat(store.disk.status().reason()).contains("the index directory flash is full");
            assertThat(store.get(chunk, 100)).isEqualTo(OpenStore.bytes(1, 100));

            faulty.clear();
            store.tidy();
            assertThat(store.disk.status().state()).isEqualTo(Disk.State.HEALTHY);
        }
    }
}
