package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.hardware.HardDiskModel;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.disk.BackupFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The work of a modelled hard disk for the metadata backup: for its log, and for images that replace as many bytes as they write. */
@Tag(Suite.STORAGE)
@ExtendWith(SteadyTime.class)
final class HardDiskBackupSim {
    private static final int PART = 1 << 20;
    private static final int PARTS_OF_PIECE = 2;

    /** Each of three groups also has some short files. */
    private static final int SHORT_PIECES = 12;

    @ParameterizedTest
    @CsvSource({"0, 40", "8, 60", "32, 100"})
    void aBackupCostsFewFlushes(int longPieces, int mostFlushes, Simulation simulation) throws Exception {
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            BackupFiles backups = server.server()
                    .chunkStore()
                    .backups(server.server().disks().getFirst().disk(), true);
            List<String> former = write(backups, "a", longPieces);

            DiskCounts work = server.measure(1, _ -> {
                var _ = write(backups, "b", longPieces);
                backups.delete(1, former);
            });

            System.out.printf(
                    "a backup of %d MiB keeps the disk busy for %.2f s; %s%n",
                    longPieces * PARTS_OF_PIECE, work.busyNanos() / 1e9, work);
            assertThat(work.writtenBytes()).isGreaterThan((long) longPieces * PARTS_OF_PIECE * PART);
            assertThat(work.flushes()).isLessThan(mostFlushes);
        }
    }

    /** The writer of the backup sends a cut every 750 ms. A command takes about 500 bytes. */
    @ParameterizedTest
    @ValueSource(ints = {10, 1000, 10_000})
    void theSeeksForTheLogTakeLessThanAFiftiethOfTheTime(int commandsPerSecond, Simulation simulation)
            throws Exception {
        int cuts = 200;
        int cutBytes = commandsPerSecond * 375;
        try (HardDiskServer server = new HardDiskServer(simulation)) {
            BackupFiles backups = server.server()
                    .chunkStore()
                    .backups(server.server().disks().getFirst().disk(), true);

            DiskCounts work = server.measure(1, _ -> {
                int segment = 0;
                long offset = 0;
                for (int cut = 0; cut < cuts; cut++) {
                    for (int left = cutBytes; left > 0; left -= PART) {
                        int length = Math.min(left, PART);
                        backups.append(1, "log/" + segment, offset, ByteBuffer.allocate(length), left <= PART);
                        offset += length;
                    }
                    if (offset >= LogWriter.SEGMENT_BYTES) {
                        segment++;
                        offset = 0;
                    }
                }
            });

            double seconds = cuts * 0.75;
            double seeking = work.seeks() * HardDiskModel.SEEK.toNanos() / 1e9 / seconds;
            System.out.printf(
                    "the log of %d commands a second: %.2f %% of the time for seeks, %.2f %% in all; %s%n",
                    commandsPerSecond, 100 * seeking, work.busyNanos() / 1e7 / seconds, work);
            assertThat(work.flushes()).isGreaterThanOrEqualTo(cuts);
            assertThat(seeking).isLessThan(0.02);
        }
    }

    private static List<String> write(BackupFiles backups, String round, int longPieces) throws IOException {
        List<String> names = new ArrayList<>();
        for (int i = 0; i < longPieces + SHORT_PIECES; i++) {
            names.add("pieces/" + round + i);
            int parts = i < longPieces ? PARTS_OF_PIECE : 1;
            for (int part = 0; part < parts; part++) {
                backups.write(
                        1,
                        names.getLast(),
                        (long) part * PART,
                        ByteBuffer.allocate(i < longPieces ? PART : 8192),
                        part == parts - 1);
            }
        }
        names.add("backups/" + round);
        backups.write(1, names.getLast(), 0, ByteBuffer.allocate(8192), true);
        return names;
    }
}
