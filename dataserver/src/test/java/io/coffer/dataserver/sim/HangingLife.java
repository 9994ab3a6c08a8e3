package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.checksum.BlockChecksums;
import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.chunk.ChunkWriter;
import io.coffer.common.chunk.Deletion;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.fault.Attempt;
import io.coffer.common.io.fault.Fault;
import io.coffer.common.io.fault.FaultyFileSystem;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

/**
 * Clients in the process of a data server use two disks while one of them hangs: on all calls, on writes, on syncs or on reads. No client's
 * thread calls a file system, every call ends in time, the other disk serves every request, the status names the disk, the server can be
 * closed and started without it, and nothing acknowledged is lost.
 */
public final class HangingLife implements Simulation.Scenario {
    private static final VolumeId VOLUME = new VolumeId(7);
    private static final String CLIENT = "client";
    private static final int CLIENTS = 4;
    private static final int HANGING = 0;
    private static final int HEALTHY = 1;
    private static final int MIB = 1 << 20;

    /** The server's deadline, and a margin for threads that the simulation pauses. */
    private static final Duration LONGEST_CALL = Duration.ofSeconds(20);

    private static final Duration HANG = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final byte[] CONTENT = new byte[2 * MIB];

    static {
        new Random(1).nextBytes(CONTENT);
    }

    private static final List<Predicate<Attempt>> HANGS = List.of(
            attempt -> true,
            attempt -> attempt.operation().changing(),
            attempt -> attempt.is(Attempt.Operation.SYNC),
            attempt -> attempt.is(Attempt.Operation.READ));

    private record Chunk(int disk, int number, int length) {
        ByteBuffer content() {
            return ByteBuffer.wrap(CONTENT, number, length).slice();
        }
    }

    private final List<SimulatedDisk> disks = new ArrayList<>();
    private final List<DiskId> ids = new ArrayList<>();
    private final List<Chunk> acknowledged = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private Simulation simulation;
    private Random random;
    private DataServer server;
    private ChunkStore chunks;
    private Predicate<Attempt> hangs = attempt -> false;
    private boolean working = true;
    private int made;

    @Override
    public void run(Simulation chosen) throws InterruptedException {
        simulation = chosen;
        random = chosen.random();
        disks.addAll(List.of(new SimulatedDisk(simulation), new SimulatedDisk(simulation)));
        open();
        join(List.of(client(this::writeToBoth)));
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            clients.add(client(this::work));
        }
        simulation.sleep(Duration.ofMillis(random.nextInt(5000)));
        int kind = random.nextInt(HANGS.size());
        hangs = HANGS.get(kind);
        clients.add(client(this::meetTheHang));
        simulation.sleep(HANG);
        working = false;
        join(clients);
        requireLeftOut();
        if (kind == 1 || kind == 2) {
            join(List.of(client(this::readAll)));
        }
        if (random.nextBoolean()) {
            recover();
        }
        join(List.of(simulation.start("closing", server::close)));
        disks.forEach(disk -> disk.kill(random.nextBoolean()));
        if (random.nextBoolean()) {
            startWhileItHangs(HANGS.get(random.nextInt(HANGS.size())));
        }
        hangs = attempt -> false;
        open();
        join(List.of(client(this::readAll)));
        server.close();
    }

    private void open() {
        List<FileSystem> files = List.of(attach(HANGING), attach(HEALTHY));
        DataServerOptions options = new DataServerOptions(
                new DiskOptions(2 * MIB, 64 << 10, 0, 16 << 10, 16 << 10),
                4 * MIB,
                6 * MIB,
                new MaintenanceRates(MIB, Duration.ofDays(1), MIB));
        server = SimulatedServers.open(simulation, files, options);
        chunks = server.chunks();
        ids.clear();
        server.disks().forEach(status -> ids.add(status.disk()));
    }

    /** The start goes on without the disk, and gives it back when it answers. */
    private void startWhileItHangs(Predicate<Attempt> kind) throws InterruptedException {
        hangs = kind;
        join(List.of(simulation.start("starting", this::open)));
        assertThat(server.disks()).extracting(DiskStatus::path).containsExactly("1");
        assertThat(server.unavailable()).singleElement().satisfies(disk -> {
            assertThat(disk.reason()).startsWith("disk 0 has not answered");
            assertThat(disk.missing()).as("it is looked for again").isTrue();
        });
        server.close();
        hangs = attempt -> false;
        server.awaitClosed("0");
    }

    private FileSystem attach(int disk) {
        FaultyFileSystem files = new FaultyFileSystem(disks.get(disk).attach());
        files.inject(
                attempt -> {
                    if (Thread.currentThread().getName().equals(CLIENT)) {
                        failures.add(new AssertionError("a client's thread may block in " + attempt));
                    }
                    return disk == HANGING && hangs.test(attempt);
                },
                new Fault.Before(() -> {
                    Predicate<Attempt> met = hangs;
                    while (hangs.equals(met)) {
                        simulation.sleep(POLL);
                    }
                }));
        return files;
    }

    private void requireLeftOut() {
        List<DiskStatus> statuses = server.disks();
        assertThat(statuses.get(HANGING).state()).isEqualTo(Disk.State.FAILED);
        assertThat(statuses.get(HANGING).reason()).contains("has not answered");
        assertThat(statuses.get(HEALTHY).state()).isEqualTo(Disk.State.HEALTHY);
        long before = simulation.nanos();
        assertThatThrownBy(() -> write(new Chunk(HANGING, ++made, 1))).hasMessageContaining("does not answer");
        assertThat(Duration.ofNanos(simulation.nanos() - before))
                .as("a refusal")
                .isLessThan(Duration.ofSeconds(5));
    }

    private void recover() throws InterruptedException {
        hangs = attempt -> false;
        simulation.sleep(LONGEST_CALL);
        assertThat(server.disks()).allMatch(status -> status.state() == Disk.State.HEALTHY);
        join(List.of(client(this::writeToBoth)));
        assertThat(server.counters())
                .as("writers that were given up are closed")
                .allMatch(disk -> disk.openWriters.getAsInt() == 0);
    }

    private void writeToBoth() throws Exception {
        write(new Chunk(HANGING, ++made, 1000));
        write(new Chunk(HEALTHY, ++made, 1000));
    }

    /** Whatever the other clients choose, one write and one read reach the disk. */
    private void meetTheHang() throws Exception {
        onDisk(HANGING, () -> write(new Chunk(HANGING, ++made, 1000)));
        onDisk(HANGING, () -> read(acknowledged.getFirst()));
    }

    private void readAll() throws Exception {
        for (Chunk chunk : List.copyOf(acknowledged)) {
            read(chunk);
        }
    }

    private void work() throws Exception {
        List<Chunk> own = new ArrayList<>();
        while (working) {
            simulation.sleep(Duration.ofMillis(random.nextInt(4000)));
            int disk = random.nextInt(disks.size());
            switch (own.isEmpty() ? 0 : random.nextInt(6)) {
                case 0, 1 -> {
                    Chunk chunk = new Chunk(disk, ++made, length());
                    onDisk(disk, () -> {
                        write(chunk);
                        own.add(chunk);
                    });
                }
                case 2, 3 -> {
                    Chunk chunk = own.get(random.nextInt(own.size()));
                    onDisk(chunk.disk, () -> read(chunk));
                }
                case 4 -> onDisk(disk, () -> ask(disk));
                default -> deleteAll(own);
            }
        }
    }

    /** Short, long and middle chunks take different ways to the disk. */
    private int length() {
        return switch (random.nextInt(10)) {
            case 0 -> MIB + random.nextInt(MIB / 2);
            case 1, 2 -> random.nextInt(MIB / 2);
            default -> random.nextInt(64 << 10);
        };
    }

    private ChunkAddress address(Chunk chunk) {
        ExtentId extent = new ExtentId(1_700_000_000_000L + chunk.number << 16, chunk.number);
        return new ChunkAddress(ids.get(chunk.disk), VOLUME, 1, extent, chunk.disk);
    }

    private void write(Chunk chunk) throws Exception {
        BlockChecksums checksums = new BlockChecksums();
        checksums.update(chunk.content());
        ProtectionScheme scheme = new ProtectionScheme.Replicated(2);
        ChunkWriter[] writer = new ChunkWriter[1];
        inTime(() ->
                writer[0] = chunks.create(new ChunkDescriptor(address(chunk), scheme, chunk.length, chunk.length)));
        try {
            for (int at = 0; at < chunk.length; ) {
                ByteBuffer piece = chunk.content().slice(at, Math.min(chunk.length - at, 1 + random.nextInt(MIB / 4)));
                at += piece.remaining();
                inTime(() -> writer[0].write(piece));
            }
            inTime(() -> writer[0].commit(checksums.result()).get(15, TimeUnit.SECONDS));
            acknowledged.add(chunk);
        } finally {
            inTime(writer[0]::close);
        }
    }

    private void read(Chunk chunk) throws Exception {
        ByteBuffer target = ByteBuffer.allocate(chunk.length);
        inTime(() -> chunks.read(address(chunk), 0, target));
        assertThat(target.flip()).isEqualTo(chunk.content());
    }

    private void ask(int disk) throws Exception {
        switch (random.nextInt(3)) {
            case 0 -> inTime(() -> chunks.listVolume(ids.get(disk), VOLUME, null, 10));
            case 1 -> inTime(() -> chunks.fence(ids.get(disk), VOLUME, 1));
            default -> inTime(() -> chunks.has(address(new Chunk(disk, 1, 0))));
        }
    }

    private void deleteAll(List<Chunk> own) throws Exception {
        acknowledged.removeAll(own);
        List<Deletion> outcomes = new ArrayList<>();
        inTime(() ->
                outcomes.addAll(chunks.deleteAll(own.stream().map(this::address).toList())));
        for (int i = 0; i < own.size(); i++) {
            if (own.get(i).disk == HEALTHY) {
                assertThat(outcomes.get(i)).isEqualTo(Deletion.DELETED);
            }
        }
        own.clear();
    }

    private interface Task {
        void run() throws Exception;
    }

    /** Only the hanging disk may be late or refuse, and its refusal must not be mistaken for a lost chunk or a dead node. */
    private static void onDisk(int disk, Task task) throws Exception {
        try {
            task.run();
        } catch (ChunkException | ExecutionException | TimeoutException e) {
            Throwable why = e instanceof ExecutionException ? e.getCause() : e;
            boolean late = why instanceof TimeoutException
                    || why instanceof ChunkException refusal && refusal.error() == ChunkError.OVERLOADED;
            if (disk != HANGING || !late) {
                throw e;
            }
        }
    }

    private void inTime(Task call) throws Exception {
        long before = simulation.nanos();
        try {
            call.run();
        } finally {
            assertThat(Duration.ofNanos(simulation.nanos() - before))
                    .as("a call")
                    .isLessThan(LONGEST_CALL);
        }
    }

    private Thread client(Task task) {
        return simulation.start(CLIENT, () -> {
            try {
                task.run();
            } catch (Throwable e) {
                failures.add(e);
            }
        });
    }

    private void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            assertThat(thread.join(HANG))
                    .withFailMessage(() -> thread.getName() + " waits for ever:\n" + simulation.stacks())
                    .isTrue();
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.getFirst());
        }
    }
}
