package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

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

/** The work of a modelled hard disk for one metadata backup, which replaces as many bytes as it writes. */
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
