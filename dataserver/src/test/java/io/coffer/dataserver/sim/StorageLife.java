package io.coffer.dataserver.sim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.io.FileSystem;
import io.coffer.common.sim.Simulation;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.format.DataserverLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * One life of a data server: clients write, read and delete beside its upkeep while its disks misbehave; its process ends, in good order or
 * not, and another one goes on. In the end the disks are well again, and everything acknowledged must be there.
 */
public final class StorageLife implements Simulation.Scenario {
    private static final int CLIENTS = 4;
    private static final int MAX_PROCESSES = 4;

    /** The upkeep looks at a disk ten times a second; clients mustn't be done before. */
    private static final long MAX_THOUGHT_NANOS = 200_000_000;

    /** Marks, the index and the headers of segments. */
    private static final long OVERHEAD_BYTES = 384 << 10;

    /** Nothing takes longer, however slow the disks are. */
    private static final Duration PATIENCE = Duration.ofMinutes(10);

    private final List<CheckedDisk> disks = new ArrayList<>();
    private final List<Throwable> failures = new ArrayList<>();
    private Simulation simulation;
    private Random random;
    private DataServerOptions options;
    private DataServer server;
    private boolean dying;
    private long chunksMade;
    private boolean hardDisks;

    /** Adds long chunks, which each process writes directly at first, and through the page cache once it has timed its disks. */
    public static final class OnHardDisks implements Simulation.Scenario {
        @Override
        public void run(Simulation simulation) throws InterruptedException {
            StorageLife life = new StorageLife();
            life.hardDisks = true;
            life.run(simulation);
        }
    }

    @Override
    public void run(Simulation chosen) throws InterruptedException {
        simulation = chosen;
        random = chosen.random();
        options = options();
        int count = random.nextInt(3) == 0 ? 3 : 1;
        for (int index = 0; index < count; index++) {
            disks.add(new CheckedDisk(new SimulatedDisk(simulation), index));
        }
        if (hardDisks) {
            disks.forEach(disk -> disk.disk().becomeHardDisk());
        }
        int processes = 1 + random.nextInt(MAX_PROCESSES);
        try {
            for (int process = 0; process < processes; process++) {
                open();
                live();
            }
            end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Small figures, so that what is rare happens often. */
    private DataServerOptions options() {
        int segmentBytes = hardDisks ? 1 << 20 : (64 << 10) << random.nextInt(3);
        int maxOpenFiles = random.nextInt(4) == 0 ? 3 : 500;
        return new DataServerOptions(
                new DiskOptions(segmentBytes, 64 << 10, 0, 16 << 10, 16 << 10, maxOpenFiles),
                4 << 20,
                4 << 20,
                new MaintenanceRates(64 << 20, Duration.ofSeconds(30), 64 << 20));
    }

    private void open() {
        if (random.nextInt(3) == 0) {
            start(1 + random.nextInt(6));
            if (server.unavailable().isEmpty()) {
                return;
            }
            server.close();
            disks.forEach(disk -> disk.disk().kill(false));
        }
        start(0);
    }

    /** @param readErrors that each disk has meanwhile; without any, all must open */
    private void start(int readErrors) {
        List<FileSystem> files = new ArrayList<>();
        List<Long> faults = new ArrayList<>();
        for (CheckedDisk disk : disks) {
            files.add(disk.disk().attach());
            faults.add(disk.disk().faults());
            if (readErrors > 0) {
                disk.disk().failReads(random.nextInt(20), readErrors);
            }
        }
        server = SimulatedServers.open(simulation, files, options);
        dying = false;
        if (readErrors == 0) {
            assertThat(server.unavailable()).as("disks that don't open").isEmpty();
        }
        for (DiskStatus opened : server.disks()) {
            int index = Integer.parseInt(opened.path());
            CheckedDisk disk = disks.get(index);
            disk.opened(opened.disk(), disk.disk().faults() == faults.get(index));
        }
    }

    /** Runs one lifetime of the process. */
    private void live() throws InterruptedException, IOException {
        List<Thread> clients = new ArrayList<>();
        for (int client = 0; client < CLIENTS; client++) {
            clients.add(start("client " + client, this::work));
        }
        int troubles = random.nextInt(4);
        for (int trouble = 0; trouble < troubles; trouble++) {
            simulation.sleep(Duration.ofMillis(random.nextInt(500)));
            misbehave(disks.get(random.nextInt(disks.size())).disk());
        }
        if (random.nextInt(3) == 0) {
            join(clients);
            if (random.nextInt(4) == 0) {
                checkUpkeep();
            }
            die();
        } else {
            simulation.sleep(Duration.ofMillis(random.nextInt(2000)));
            die();
            boolean powerCut = random.nextBoolean();
            disks.forEach(disk -> disk.disk().kill(powerCut));
            join(clients);
        }
        join(List.of(start("closing", server::close)));
        // A disk that hangs is left open until the process ends.
        disks.forEach(disk -> disk.disk().kill(false));
    }

    private void die() {
        dying = true;
        disks.forEach(CheckedDisk::dying);
    }

    private void misbehave(SimulatedDisk disk) throws InterruptedException, IOException {
        switch (random.nextInt(10)) {
            case 0, 1 -> disk.failReads(0, 1 + random.nextInt(3));
            case 2, 3, 4 -> disk.damage();
            case 5 -> disk.hang(Duration.ofMillis(random.nextInt(40_000)));
            case 6 -> disk.slow(random.nextBoolean());
            case 7, 8 -> {
                disk.fill();
                simulation.sleep(Duration.ofMillis(random.nextInt(3000)));
                disk.empty();
            }
            default -> disk.failWrite();
        }
    }

    /** Single errors cost no disk, and don't stop its upkeep: the scrub comes round again and again. */
    private void checkUpkeep() {
        simulation.sleep(Duration.ofMinutes(4));
        List<Long> before =
                server.counters().stream().map(disk -> disk.scrubbedBytes.sum()).toList();
        simulation.sleep(Duration.ofMinutes(2));
        List<DiskStatus> after = server.disks();
        for (int index = 0; index < disks.size(); index++) {
            DiskStatus now = after.get(index);
            if (!disks.get(index).disk().writesFailed()) {
                assertThat(now.state()).as("a disk's state: " + now.reason()).isNotEqualTo(Disk.State.FAILED);
                if (now.liveBytes() > 0) {
                    assertThat(server.counters().get(index).scrubbedBytes.sum())
                            .as("scrubbed bytes after two more minutes")
                            .isGreaterThan(before.get(index));
                }
            }
        }
    }

    /** All is well again: everything acknowledged is there, also after one more start. */
    private void end() throws InterruptedException, IOException {
        disks.forEach(disk -> disk.disk().heal());
        for (int again = 0; again < 2; again++) {
            start(0);
            join(List.of(start("reader", this::readAll)));
            simulation.sleep(Duration.ofSeconds(5));
            checkSpace();
            join(List.of(start("reader", this::readAll)));
            join(List.of(start("closing", server::close)));
        }
    }

    /** Dead records and blocks allocated ahead each take no more space than the live records, unless damage keeps a segment from being emptied. */
    private void checkSpace() throws IOException {
        for (DiskStatus status : server.disks()) {
            SimulatedDisk disk = disks.get(Integer.parseInt(status.path())).disk();
            if (disk.damages() == 0 && !hardDisks) {
                assertThat(disk.usedBytes())
                        .as("used bytes beside %d live ones", status.liveBytes())
                        .isLessThan(3 * status.liveBytes() + OVERHEAD_BYTES);
            }
        }
    }

    private void readAll() {
        for (CheckedDisk disk : disks) {
            disk.numbers().forEach(number -> disk.read(server.chunkStore(), number));
        }
    }

    /** The workload of one client. */
    private void work() throws InterruptedException {
        List<Long> own = new ArrayList<>();
        int steps = 10 + random.nextInt(40);
        for (int step = 0; step < steps && !dying; step++) {
            if (random.nextInt(4) == 0) {
                simulation.sleep(Duration.ofNanos(random.nextLong(MAX_THOUGHT_NANOS)));
            }
            switch (random.nextInt(8)) {
                case 0, 1, 2 -> {
                    long number = ++chunksMade;
                    int length = random.nextInt(random.nextBoolean() ? 2000 : CheckedDisk.MAX_LENGTH);
                    if (hardDisks && random.nextInt(4) == 0) {
                        length += random.nextInt(1, 3) * DataserverLimits.LONG_WRITE_BYTES / 2;
                    }
                    boolean acknowledged = true;
                    for (CheckedDisk disk : disks) {
                        acknowledged &= disk.write(server.chunkStore(), number, length);
                    }
                    if (acknowledged) {
                        own.add(number);
                    }
                }
                case 3, 4 -> {
                    if (!own.isEmpty()) {
                        long number = own.remove(random.nextInt(own.size()));
                        disks.forEach(disk -> disk.delete(server.chunkStore(), number));
                    }
                }
                default ->
                    disks.get(random.nextInt(disks.size()))
                            .read(server.chunkStore(), 1 + random.nextLong(chunksMade + 1));
            }
        }
    }

    private interface Task {
        void run() throws InterruptedException;
    }

    private Thread start(String name, Task task) {
        return simulation.start(name, () -> {
            try {
                task.run();
            } catch (Throwable e) {
                failures.add(e);
            }
        });
    }

    private void join(List<Thread> threads) throws InterruptedException {
        for (Thread thread : threads) {
            if (!thread.join(PATIENCE)) {
                fail(thread.getName() + " waits for ever:\n" + simulation.stacks());
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(failures.getFirst());
        }
    }
}
