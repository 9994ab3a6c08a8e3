package io.coffer.common.io.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import java.io.IOException;
import java.nio.ByteBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@ExtendWith(SteadyTime.class)
final class HardDiskTest {
    private static final int PAGE = 4096;
    private static final int MIB = 1 << 20;

    private final ByteBuffer buffer = ByteBuffer.allocateDirect(MIB + PAGE).alignedSlice(PAGE);

    private StorageFile coldFile(HardDisk disk, int mebibytes) throws IOException {
        StorageFile file = disk.files().open("file", OpenMode.CREATE);
        for (long at = 0; at < mebibytes; at++) {
            file.writeUncached(buffer.slice(0, MIB), at * MIB);
        }
        file.sync();
        return file;
    }

    @Test
    void aSequentialReadCostsOneSeekAndLeavesOnlyItsEndCached(Simulation simulation) throws IOException {
        HardDisk disk = new HardDisk(simulation, 4 * MIB, HardDisk.DEFAULT_READ_AHEAD_BYTES);
        StorageFile file = coldFile(disk, 16);
        DiskCounts before = disk.counts();
        for (long at = 0; at < 16; at++) {
            file.readFully(buffer.slice(0, MIB), at * MIB);
        }
        assertThat(disk.counts().since(before).busyNanos()).isEqualTo(8_000_000 + 16L * MIB * 5);
        assertThat(file.readCached(buffer.slice(0, PAGE), 15 * MIB)).isTrue();
        assertThat(file.readCached(buffer.slice(0, PAGE), 11 * MIB)).isFalse();
        simulation.sleep(HardDiskModel.SEEK.multipliedBy(2));
        assertThat(file.readCached(buffer.slice(0, PAGE), 11 * MIB))
                .as("the refused read has fetched nothing")
                .isFalse();
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 8"})
    void waitingReadsAreOrderedAndOnlyLongGapsCostASeek(long gapMib, int seeks, Simulation simulation)
            throws Exception {
        HardDisk disk = new HardDisk(simulation);
        StorageFile file = coldFile(disk, 17);
        DiskCounts before = disk.counts();
        simulation.inParallel(8, reader -> file.readFully(buffer.slice(0, PAGE), (8 - reader) * gapMib * MIB));
        assertThat(disk.counts().since(before))
                .extracting(DiskCounts::seeks, DiskCounts::readBytes)
                .containsExactly((long) seeks, 8L * PAGE);
    }

    @Test
    void syncsShareAFlushAndOnlyNewBlocksNeedTheJournal(Simulation simulation) throws Exception {
        HardDisk disk = new HardDisk(simulation);
        StorageFile file = coldFile(disk, 1);
        assertThat(disk.counts())
                .extracting(DiskCounts::commits, DiskCounts::flushes)
                .containsExactly(1L, 2L);
        file.write(buffer.slice(0, PAGE), 0);
        simulation.inParallel(8, _ -> file.sync());
        assertThat(disk.counts())
                .extracting(DiskCounts::commits, DiskCounts::flushes)
                .containsExactly(1L, 3L);
    }

    @Test
    void aCrashKeepsTheBytesAndLeavesTheMetadataCold(Simulation simulation) throws IOException {
        HardDisk disk = new HardDisk(simulation);
        FileSystem old = disk.files();
        byte[] content = new byte[3 * PAGE + 5];
        content[0] = 1;
        content[2 * PAGE - 1] = 2;
        old.replace("file", content);
        disk.crash();
        assertThatThrownBy(() -> old.exists("file")).hasMessage("the machine has crashed");
        assertThat(disk.files().exists("file")).isTrue();
        assertThat(disk.counts().readBytes()).isEqualTo(5 * PAGE);
        assertThat(disk.files().readSmall("file", MIB)).isEqualTo(content);
    }
}
