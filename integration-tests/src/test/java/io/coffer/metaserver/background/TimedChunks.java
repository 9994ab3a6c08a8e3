package io.coffer.metaserver.background;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkPage;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.chunk.Doubt;
import io.coffer.dataserver.chunk.OwnChunks;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The disks of a busy cluster, which serve one access at a time in simulated time. All chunks consist of zeros, which are their own parity. */
final class TimedChunks implements OwnChunks {
    static final int CHUNK_BYTES = 4096;
    static final int CHUNKS_PER_MEMBER = 96;

    private final Simulation simulation;
    private final ClusterMap map;
    private final long nanosPerChunk;
    private final Map<DiskId, Long> busyUntil = new HashMap<>();
    private final Set<ChunkAddress> written = new HashSet<>();

    /** @param map its members have all their chunks */
    TimedChunks(Simulation simulation, ClusterMap map, long nanosPerChunk) {
        this.simulation = simulation;
        this.map = map;
        this.nanosPerChunk = nanosPerChunk;
    }

    int writtenChunks() {
        return written.size();
    }

    int usedDisks() {
        return busyUntil.size();
    }

    private void access(DiskId disk) {
        long end = Math.max(simulation.nanos(), busyUntil.getOrDefault(disk, 0L)) + nanosPerChunk;
        busyUntil.put(disk, end);
        simulation.sleep(Duration.ofNanos(end - simulation.nanos()));
    }

    @Override
    public void read(ChunkAddress chunk, long offset, ByteBuffer target) {
        access(chunk.disk());
        target.put(new byte[target.remaining()]);
    }

    @Override
    public ChunkWriter replace(ChunkDescriptor chunk) {
        return new ChunkWriter() {
            @Override
            public void write(ByteBuffer data) {
                data.position(data.limit());
            }

            @Override
            public CompletableFuture<Void> commit(int[] checksums) {
                access(chunk.address().disk());
                written.add(chunk.address());
                return CompletableFuture.completedFuture(null);
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public boolean has(ChunkAddress chunk) {
        return written.contains(chunk)
                || map.volumes().get(chunk.volume()).disks().contains(chunk.disk());
    }

    @Override
    public ChunkPage listVolume(DiskId disk, VolumeId id, @Nullable ExtentId after, int limit) {
        Volume volume = map.volumes().get(id);
        int slot = volume.disks().indexOf(disk);
        return new ChunkPage(
                IntStream.range(0, slot < 0 ? 0 : CHUNKS_PER_MEMBER)
                        .mapToObj(number -> new ChunkDescriptor(
                                new ChunkAddress(disk, id, 1, new ExtentId(id.value(), number), slot),
                                volume.scheme(),
                                CHUNK_BYTES,
                                (long) CHUNK_BYTES * volume.scheme().readQuorum()))
                        .toList(),
                null);
    }

    @Override
    public List<DiskStatus> disks() {
        return map.disks().keySet().stream()
                .map(disk -> TestValues.diskStatus(disk, "", Disk.State.HEALTHY, 0, 0, 0, 1, ""))
                .toList();
    }

    /** Clients move a gigabyte per second. */
    @Override
    public long clientBytes() {
        return simulation.nanos();
    }

    @Override
    public List<Doubt> doubts() {
        return List.of();
    }

    @Override
    public void fence(DiskId disk, VolumeId volume, long epoch) {}

    @Override
    public void refuseChanges(boolean refuse) {
        throw new AssertionError("a rebuild must not block changes");
    }

    @Override
    public void learnEpoch(VolumeId volume, long epoch) {
        throw new AssertionError("a rebuild must not set an epoch except by a fence");
    }

    @Override
    public ChunkWriter create(ChunkDescriptor chunk) {
        throw new AssertionError("a rebuild must not write as a client");
    }

    @Override
    public boolean delete(ChunkAddress chunk) {
        throw new AssertionError("a rebuild must not delete a chunk");
    }

    @Override
    public List<Deletion> deleteAll(List<ChunkAddress> chunks) {
        throw new AssertionError("a rebuild must not delete chunks");
    }

    @Override
    public List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit) {
        throw new AssertionError("a rebuild must not list a whole disk");
    }

    @Override
    public List<CheckedDisk> checkedDisks() {
        return List.of();
    }
}
