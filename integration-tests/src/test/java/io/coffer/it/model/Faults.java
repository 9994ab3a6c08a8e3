package io.coffer.it.model;

import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/**
 * The faults of processes and disks, at the store and at its remote. One happens at a time, and each ends without a loss.
 *
 * <p>They are a killed process, a full disk, a shortage on all disks, a hanging disk, and a disk that vanishes and returns while its host runs.
 */
final class Faults {
    private static final long LEFT_ON_FULL_DISKS = 90L << 20;

    private final Scene scene;
    private final Deck<Fault> deck;
    private Random random = new Random(0);
    private @Nullable Path ballast;
    private boolean wasStoreShort;

    private record Fault(String name, boolean takesSpace, Injection injection) {}

    private interface Injection {
        void into(Host host) throws Exception;
    }

    Faults(Scene scene, long seed) {
        this.scene = scene;
        this.deck = new Deck<>(
                List.of(
                        new Fault("kill", false, this::kill),
                        new Fault("full disk", true, this::fill),
                        new Fault("shortage of space", true, this::shorten),
                        new Fault("hanging disk", false, this::hang),
                        new Fault("vanished disk", false, this::unplug)),
                seed);
    }

    /** Causes a fault, and returns when it has ended. */
    void cause(long seed) throws Exception {
        random = new Random(seed);
        Fault fault = deck.next();
        Host host = Choice.any(random, (random.nextInt(4) == 0 ? scene.remote : scene.store).hosts);
        moveBallast();
        Waits.pause(random.nextInt(3000));
        scene.journal.note("fault: " + fault.name + " at " + host.name);
        wasStoreShort = fault.takesSpace && scene.store.hosts.contains(host);
        fault.injection.into(host);
        scene.journal.note("fault: ended");
        scene.journal.count(fault.name, true);
    }

    /** Another program keeps a tenth of one disk, which gives rebalancing its work. */
    private void moveBallast() throws IOException {
        if (ballast != null) {
            Files.delete(ballast);
            syncDirectoryOf(ballast);
        }
        LoopFileSystem disk = anyDisk(Choice.any(random, scene.store.hosts));
        ballast = Files.move(disk.leave(disk.freeBytes() / 10 * 9), disk.root().resolve("ballast"));
        syncDirectoryOf(ballast);
    }

    /** A disk that vanishes would undo the change. */
    private static void syncDirectoryOf(Path file) throws IOException {
        try (FileChannel directory = FileChannel.open(file.getParent())) {
            directory.force(true);
        }
    }

    /** Call it after the round, because a backup of that round may have ended at any moment of the fault. */
    void noteShortage() {
        if (wasStoreShort) {
            scene.model.noteShortage();
        }
    }

    private void kill(Host host) throws IOException {
        host.kill();
        last(scene.store.isCluster() ? 6 : 1);
        host.start();
    }

    /** Another program takes the last block of one disk. */
    private void fill(Host host) throws IOException {
        Path file = anyDisk(host).fill();
        try {
            last(8);
        } finally {
            Files.delete(file);
        }
    }

    private void shorten(Host host) throws IOException {
        withShortage(scene.store.hosts.contains(host) ? scene.store.hosts : List.of(host), 8, () -> last(12));
    }

    /** Runs some work while another program leaves a percentage of every disk of some hosts. */
    void withShortage(List<Host> hosts, int percent, Runnable work) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            for (Host each : hosts) {
                for (LoopFileSystem disk : each.disks) {
                    files.add(disk.leave(Files.getFileStore(disk.root()).getTotalSpace() / 100 * percent));
                }
            }
            work.run();
        } finally {
            for (Path file : files) {
                Files.delete(file);
            }
        }
    }

    /** A disk that hangs for more than 30 seconds counts as failed. */
    private void hang(Host host) throws Exception {
        try (AutoCloseable frozen = anyDisk(host).freeze()) {
            last(Choice.any(random, List.of(6, 12, 36)));
        }
    }

    /** The disk loses everything that was not synced. The running host must let go of it, and take it back. */
    private void unplug(Host host) throws IOException {
        // In a cluster, the first file system is also the system disk, which no running host can let go of.
        LoopFileSystem disk = scene.store.isCluster() ? host.disks.getLast() : anyDisk(host);
        disk.cut();
        last(6);
        disk.unmount();
        disk.mount();
        Site site = scene.store.hosts.contains(host) ? scene.store : scene.remote;
        Waits.until(
                host.name + " has taken its disk back",
                () -> site.list("disks").stream()
                        .noneMatch(one -> one.path("state").asString().equals("FAILED")));
        host.awaitReady();
    }

    /** Runs some work while every disk of the store has less room than the reserve of the metadata, as after clients have filled it. */
    void withFullDisks(Runnable work) throws IOException {
        List<Path> files = new ArrayList<>();
        try {
            for (Host host : scene.store.hosts) {
                for (LoopFileSystem disk : host.disks) {
                    files.add(disk.leave(LEFT_ON_FULL_DISKS));
                }
            }
            // While the store has room, this request fails for lack of its source. A cluster hopes for another leader,
            // and answers 503.
            Waits.until(
                    "the store refuses writes",
                    () -> scene.store
                                    .send(
                                            "PUT",
                                            "/plain/absent?renameObject",
                                            "",
                                            "x-amz-rename-source",
                                            "/plain/missing")
                                    .status()
                            == (scene.store.isCluster() ? 503 : 507));
            work.run();
            scene.journal.count("rollbacks on full disks", true);
        } finally {
            for (Path file : files) {
                Files.delete(file);
            }
        }
        scene.model.noteShortage();
    }

    /** Runs a check while one disk of the store is away. In a cluster its host goes with it, and the first one may have the only metadata. */
    void withoutOneDisk(Runnable check) throws IOException {
        List<Host> hosts = scene.store.hosts;
        Host host = Choice.any(random, scene.store.isCluster() ? hosts.subList(1, hosts.size()) : hosts);
        LoopFileSystem disk = anyDisk(host);
        scene.journal.note("a disk of " + host.name + " is taken away");
        if (scene.store.isCluster()) {
            host.kill();
        }
        disk.cut();
        check.run();
        plugIn(host, disk);
    }

    private static void plugIn(Host host, LoopFileSystem disk) throws IOException {
        host.kill();
        disk.unmount();
        disk.mount();
        host.start();
    }

    private LoopFileSystem anyDisk(Host host) {
        return Choice.any(random, host.disks);
    }

    /** A fault also lasts beyond the 15 minutes for which deleted data are kept. */
    private void last(int seconds) {
        Waits.pause(seconds * 500L);
        scene.advanceClock(Duration.ofMinutes(20));
        Waits.pause(seconds * 500L);
    }
}
