package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.chunk.OpenStore;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.disk.SegmentScanner;
import io.coffer.dataserver.format.DataserverLimits;
import io.coffer.dataserver.format.SegmentEntry;
import io.coffer.dataserver.format.SegmentHeader;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexBatch;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The seeks of a start after a crash, and of the first read of a small chunk. */
@ExtendWith(SteadyTime.class)
final class ColdDiskSim {
    private static final long SEGMENT = DataserverLimits.DEFAULT_SEGMENT_BYTES;
    private static final int OPEN_SEGMENTS = 30;

    /** The index cache is that of a budget of 16 GiB. Nothing is scrubbed, and dead records stay in place as short ones do. */
    private static HardDiskServer server(Simulation simulation, int disks, long segmentBytes) {
        return new HardDiskServer(
                simulation,
                Stream.generate(() -> new HardDisk(simulation)).limit(disks).toList(),
                new DataServerOptions(
                        new DiskOptions(segmentBytes, 1 << 20, -1, SEGMENT, SEGMENT),
                        512L << 20,
                        DataserverLimits.DEFAULT_BUFFER_BYTES,
                        new MaintenanceRates(1, Duration.ofDays(14), 1)));
    }

    /** Adds full segments to a closed disk. They have no content, so a start that read one would raise a doubt. */
    private static void fill(HardDisk disk, int segments) throws IOException {
        FileSystem files = disk.files();
        IndexBatch batch = new IndexBatch();
        for (long id = 100; id < 100 + segments; id++) {
            try (StorageFile file = files.open("segments/%016x.seg".formatted(id), OpenMode.CREATE_NEW)) {
                file.allocate(0, SEGMENT - (16 << 20));
                file.truncate(SEGMENT);
            }
            batch.put(new SegmentEntry(
                    id, SegmentHeader.Kind.DATA, 1, 1000, 0, SEGMENT, true, SEGMENT, 0, SEGMENT, 16, 0, 0));
        }
        try (IndexMemory memory = new IndexMemory(4 << 20);
                ChunkIndex index = ChunkIndex.open(files, memory)) {
            index.apply(batch);
            index.flush();
        }
    }

    private static void put(HardDiskServer host, int volume, int number, int length) throws ChunkException {
        ChunkAddress address = new ChunkAddress(
                host.server().disks().getFirst().disk(), new VolumeId(volume), 1, OpenStore.extent(number), 0);
        try (ChunkWriter writer = host.server().chunks().create(OpenStore.descriptor(address, length))) {
            byte[] zeros = new byte[length];
            writer.write(ByteBuffer.wrap(zeros));
            writer.commit(OpenStore.checksums(zeros)).join();
        }
    }

    private static DiskCounts crashAndStart(HardDiskServer host) throws Exception {
        host.crash();
        DiskCounts start = host.measure(1, _ -> host.start());
        System.out.println("start: " + start);
        assertThat(host.server().unavailable()).isEmpty();
        assertThat(host.server().chunks().doubts()).isEmpty();
        return start;
    }

    @Test
    void disksStartSideBySideAndReadOnlyTheInodesOfFullSegments(Simulation simulation) throws Exception {
        int disks = 36;
        try (HardDiskServer host = server(simulation, disks, SEGMENT)) {
            host.close();
            for (int disk = 0; disk < disks; disk++) {
                fill(host.disk(disk), 128);
            }
            host.start();

            DiskCounts start = crashAndStart(host);

            assertThat(start.seeks() / disks).isLessThan(22);
            assertThat(start.seconds()).isLessThan(1.1);
        }
    }

    @Tag(Suite.STORAGE)
    @ParameterizedTest
    @CsvSource({"false,40", "true,55"})
    void twentyTerabytesStartWithinAMinute(boolean recycling, double seconds, Simulation simulation) throws Exception {
        try (HardDiskServer host = server(simulation, 1, SEGMENT)) {
            host.close();
            host.disk(0).instant(true);
            fill(host.disk(0), 75_000);
            host.start();
            List<ChunkDescriptor> old = new ArrayList<>();
            while (recycling && old.size() < 4 * OPEN_SEGMENTS) {
                old.add(host.write(0, 63 << 20));
            }
            for (int volume = 2; volume < 2 + OPEN_SEGMENTS; volume++) {
                if (recycling) {
                    freeASegment(simulation, host, old);
                }
                put(host, volume, 0, 100);
            }
            for (int number = 1; number < 250; number++) {
                put(host, 2 + number % OPEN_SEGMENTS, number, 1 << 20);
            }
            host.disk(0).instant(false);

            DiskCounts start = crashAndStart(host);

            assertThat(start.seconds()).isLessThan(seconds);
            assertThat(start.seeks()).isLessThan(4000);
        }
    }

    private static void freeASegment(Simulation simulation, HardDiskServer host, List<ChunkDescriptor> old)
            throws Exception {
        for (int i = 0; i < 4; i++) {
            host.server().chunks().delete(old.removeFirst().address());
        }
        simulation.sleep(Duration.ofSeconds(2));
    }

    /** The second row is a slice of a pack. A gateway in another process of the host locates a chunk first. */
    @ParameterizedTest
    @CsvSource({"20000,0,20000,false", "262144,120000,20000,false", "500000,0,500000,false", "20000,0,20000,true"})
    void aColdSmallReadIsOneSeek(int length, int offset, int wanted, boolean locates, Simulation simulation)
            throws Exception {
        try (HardDiskServer host = server(simulation, 1, 4 << 20)) {
            host.write(0, 3 << 20);
            ChunkAddress chunk = host.write(0, length).address();
            host.write(0, 3 << 20);
            host.close();
            host.disk(0).dropCaches();
            host.start();
            simulation.sleep(Duration.ofSeconds(2));

            DiskCounts read = host.measure(1, _ -> {
                if (locates) {
                    host.server().chunkStore().locate(chunk, ReadHint.NONE);
                }
                host.server().chunks().read(chunk, offset, ByteBuffer.allocateDirect(wanted));
            });

            assertThat(read.seeks()).as("%s", read).isOne();
        }
    }

    @ParameterizedTest
    @CsvSource({"2,0", "100,8"})
    void aTableFileIsReadAheadOnlyForManyLookups(int lookups, int mebibytes, Simulation simulation) throws Exception {
        HardDiskServer host = server(simulation, 1, SEGMENT);
        host.close();
        host.disk(0).files().replace("index/000001.sst", new byte[8 << 20]);
        host.disk(0).dropPages();
        try (DiskDirectory disk = DiskDirectory.inspect(host.disk(0).files(), "disk")) {
            DiskCounts read = host.measure(1, _ -> IndexPlaces.readAhead(disk, lookups, SegmentScanner.newBuffer()));

            assertThat(read.readBytes() >> 20).isEqualTo(mebibytes);
        }
    }
}
