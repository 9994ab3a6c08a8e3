package io.coffer.dataserver.sim;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.ExecutionException;

/** A real data server, with its queues and upkeep, on modelled hard disks. Its tests run in {@link io.coffer.common.sim.SteadyTime}. */
public final class HardDiskServer implements AutoCloseable {
    public static final VolumeId VOLUME = new VolumeId(1);

    /** Gateways write and read a cell at a time. */
    private static final int CELL = 256 << 10;

    private final Simulation simulation;
    private final List<HardDisk> disks;
    private final DataServerOptions options;
    private final ByteBuffer zeros = ByteBuffer.allocateDirect(CELL);
    private final ByteBuffer discarded = ByteBuffer.allocateDirect(CELL);
    private DataServer server;

    /** Starts a server with one disk and the default options. */
    public HardDiskServer(Simulation simulation) {
        this(simulation, List.of(new HardDisk(simulation)), DataServerOptions.DEFAULT);
    }

    public HardDiskServer(Simulation simulation, List<HardDisk> disks, DataServerOptions options) {
        this.simulation = simulation;
        this.disks = disks;
        this.options = options;
        start();
    }

    /** Starts the server again after {@link #crash} or {@link #close}. */
    public void start() {
        server = SimulatedServers.open(
                simulation, disks.stream().map(HardDisk::files).toList(), options);
    }

    public void crash() {
        disks.forEach(HardDisk::crash);
        server.close();
    }

    public DataServer server() {
        return server;
    }

    public HardDisk disk(int index) {
        return disks.get(index);
    }

    public DiskCounts counts() {
        return DiskCounts.of(disks);
    }

    /** Runs several clients at once, and returns the work of the disks meanwhile. */
    public DiskCounts measure(int clients, Simulation.Numbered client) throws InterruptedException, ExecutionException {
        DiskCounts before = counts();
        simulation.inParallel(clients, client);
        return counts().since(before);
    }

    /** Writes and commits a new chunk of zeros. */
    public ChunkDescriptor write(int disk, int length) throws ChunkException {
        ExtentId extent = ExtentId.create(simulation.millis(), simulation.random());
        ChunkAddress address = new ChunkAddress(server.disks().get(disk).disk(), VOLUME, 1, extent, 0);
        ChunkDescriptor chunk = new ChunkDescriptor(address, new ProtectionScheme.Replicated(1), length, length);
        BlockChecksums checksums = new BlockChecksums();
        try (ChunkWriter writer = server.chunks().create(chunk)) {
            for (int at = 0; at < length; at += CELL) {
                ByteBuffer cell = zeros.slice(0, Math.min(CELL, length - at));
                checksums.update(cell.duplicate());
                writer.write(cell);
            }
            writer.commit(checksums.result()).join();
        }
        return chunk;
    }

    /** Reads a whole chunk, one cell after the other. */
    public void read(ChunkDescriptor chunk) throws ChunkException {
        for (long at = 0; at < chunk.length(); at += CELL) {
            server.chunks().read(chunk.address(), at, discarded.slice(0, (int) Math.min(CELL, chunk.length() - at)));
        }
    }

    @Override
    public void close() {
        server.close();
    }
}
