package io.coffer.harddisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.model.DiskCounts;
import io.coffer.common.io.model.HardDisk;
import io.coffer.common.sim.Simulation;
import io.coffer.common.sim.SteadyTime;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * Compares the model's counts with the block trace of a dataserver's process, for the same S3 requests. There is one client, because requests
 * hardly queue on a loop device, so concurrent ones would be batched and ordered differently.
 */
@OwnStore
@Tag(Suite.STORAGE)
final class HardDiskCalibrationIT {
    /** A disk of this size has segments of the full size. Its image is sparse. */
    private static final int DISK_MIB = 40 << 10;

    private static final List<String> COUNTS = List.of("seeks", "flushes", "MiB read", "MiB written");

    private enum Load {
        SMALL(200, 32 << 10),
        MEDIUM(100, 1 << 20),
        LARGE(4, 64 << 20);

        private final int objects;
        private final int size;

        Load(int objects, int size) {
            this.objects = objects;
            this.size = size;
        }
    }

    private interface Request {
        void send(String key, int size) throws Exception;
    }

    /** Counts the work of a disk whose page cache is empty at first. */
    private interface Meter {
        DiskCounts during(Simulation.Numbered client) throws Exception;
    }

    private static Map<String, List<Long>> run(Request put, Request get, Meter meter) throws Exception {
        Map<String, List<Long>> counts = new LinkedHashMap<>();
        for (Load load : Load.values()) {
            put.send("first", load.size);
            List<String> keys = new ArrayList<>(IntStream.range(0, load.objects)
                    .mapToObj(number -> load + "-" + number)
                    .toList());
            counts.put("PUT " + load, count(meter, put, keys, load));
            Collections.shuffle(keys, new Random(1));
            counts.put("GET " + load, count(meter, get, keys, load));
        }
        return counts;
    }

    private static List<Long> count(Meter meter, Request request, List<String> keys, Load load) throws Exception {
        DiskCounts counts = meter.during(_ -> {
            for (String key : keys) {
                request.send(key, load.size);
            }
        });
        return List.of(counts.seeks(), counts.flushes(), counts.readBytes() >> 20, counts.writtenBytes() >> 20);
    }

    Map<String, List<Long>> modelled(Simulation simulation) throws Exception {
        try (HardDiskRack rack = new HardDiskRack(simulation, "replica-1", 1, 1)) {
            RackGateway gateway = rack.gateway();
            return run(gateway::put, (key, size) -> gateway.get(key, 0, size), client -> {
                rack.disks().forEach(HardDisk::dropPages);
                return rack.measure(1, client);
            });
        }
    }

    private static Map<String, List<Long>> traced(Path directory, Path mounted, BlockTrace trace) throws Exception {
        try (ClusterProcesses cluster =
                        ClusterProcesses.start(directory, Map.of("COFFER_READ_FILES", "false"), 1, 1, 1);
                Store store = cluster.client()) {
            Path segments = moveDisk(cluster, mounted);
            String bucket = store.newBucket();
            Request put = (key, size) -> {
                byte[] bytes = new byte[size];
                new Random(1).nextBytes(bytes);
                store.s3().putObject(request -> request.bucket(bucket).key(key), RequestBody.fromBytes(bytes));
            };
            Awaitility.await().ignoreExceptions().untilAsserted(() -> put.send("first", Load.SMALL.size));
            return run(
                    put,
                    (key, _) -> store.s3()
                            .getObjectAsBytes(get -> get.bucket(bucket).key(key)),
                    client -> {
                        dropPages(segments);
                        trace.clear();
                        client.run(0);
                        return trace.counts();
                    });
        }
    }

    /**
     * Moves only the dataserver's disk to the file system, and returns its directory of segments. The metadata backup stays behind, because its rounds
     * would add their flushes to any load that they meet.
     */
    private static Path moveDisk(ClusterProcesses cluster, Path mounted) throws Exception {
        String name = cluster.names("dataserver").getFirst();
        cluster.stop(name);
        Path moved = mounted.resolve("disk");
        try (Stream<Path> files = Files.walk(cluster.directory(name))) {
            Path disk = files.filter(file -> file.endsWith("segments"))
                    .toList()
                    .getFirst()
                    .getParent();
            Path backup = Files.createDirectories(disk.resolve(BackupFiles.DIRECTORY));
            Files.createSymbolicLink(backup, Files.move(backup, mounted.resolveSibling(BackupFiles.DIRECTORY)));
            LoopFileSystem.run(List.of("mv", disk.toString(), moved.toString()));
            Files.createSymbolicLink(disk, moved);
        }
        cluster.restart(name);
        return moved.resolve("segments");
    }

    private static void dropPages(Path directory) throws IOException {
        LoopFileSystem.run(List.of("sync", "--file-system", directory.toString()));
        RealFileSystem files = RealFileSystem.at(directory);
        for (String name : files.list("")) {
            try (StorageFile file = files.open(name, OpenMode.READ)) {
                file.dropCache();
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void theModelCountsAsLinuxDoes(LoopFileSystem.Kind kind, @TempDir Path directory) throws Throwable {
        LoopFileSystem.assumePossible(kind);
        assumeTrue(Files.readString(Path.of("/proc/filesystems")).contains("tracefs"), "the kernel has no tracefs");
        Method method = HardDiskCalibrationIT.class.getDeclaredMethod("modelled", Simulation.class);
        @SuppressWarnings("unchecked")
        Map<String, List<Long>> modelled = (Map<String, List<Long>>) SteadyTime.call(method, new Object[1]);
        try (LoopFileSystem files = LoopFileSystem.make(kind, directory, DISK_MIB)) {
            Path device = Path.of("/sys/block")
                    .resolve(Path.of(Files.getFileStore(files.root()).name()).getFileName());
            Path readAhead = device.resolve("queue/read_ahead_kb");
            String before = Files.readString(readAhead);
            try (BlockTrace trace = new BlockTrace(device)) {
                Files.writeString(readAhead, String.valueOf(HardDisk.DEFAULT_READ_AHEAD_BYTES >> 10));
                compare(kind, modelled, traced(directory.resolve("cluster"), files.root(), trace));
            } finally {
                Files.writeString(readAhead, before);
            }
        }
    }

    private static void compare(
            LoopFileSystem.Kind kind, Map<String, List<Long>> modelled, Map<String, List<Long>> traced) {
        traced.forEach((load, real) ->
                System.out.printf("%s %s: model %s, %s %s%n", load, COUNTS, modelled.get(load), kind, real));
        traced.forEach((load, real) -> {
            for (int i = 0; i < COUNTS.size(); i++) {
                // A dataserver that finds its disk fast writes directly, and then goes back for the head of each
                // record.
                long heads = i == 0 && load.equals("PUT " + Load.MEDIUM) ? Load.MEDIUM.objects : 0;
                long slack = real.get(i) / 5 + 20;
                assertThat(modelled.get(load).get(i))
                        .as("%s of %s", COUNTS.get(i), load)
                        .isBetween(real.get(i) - heads - slack, real.get(i) + slack);
            }
        });
    }
}
