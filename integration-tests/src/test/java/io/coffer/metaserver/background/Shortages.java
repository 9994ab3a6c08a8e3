package io.coffer.metaserver.background;

import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

/** Takes room from the disks of a simulated cluster, and gives room back in the ways that an operator has. */
final class Shortages {
    /** About the bytes of one object. A disk that runs short has room for up to 32 times as many. */
    private static final int LEAST_ROOM = 2000;

    /** More than any member can seem to have. */
    private static final long ADDED_DISK_BYTES = 1L << 40;

    private final SimulatedCluster cluster;
    private final Random random;

    /** The full disks beside which another one was added. */
    private final Set<SimulatedChunks.Content> relieved = new HashSet<>();

    Shortages(SimulatedCluster cluster) {
        this.cluster = cluster;
        this.random = cluster.random;
    }

    /** Leaves none, some or all of the disks so little room that objects and repairs fill them. */
    void begin() {
        int thirds = Math.max(0, random.nextInt(5) - 1);
        for (SimulatedNode node : cluster.nodes) {
            for (SimulatedChunks.Content disk : node.disks) {
                if (random.nextInt(3) < thirds) {
                    disk.capacity = disk.usedBytes() + ((long) LEAST_ROOM << random.nextInt(6));
                }
            }
        }
    }

    /** Restarts each node that has a full disk with one more disk. The full ones stay full. */
    void addDisks() {
        for (SimulatedNode node : cluster.nodes) {
            for (SimulatedChunks.Content disk : List.copyOf(node.disks)) {
                if (disk.isFull() && relieved.add(disk)) {
                    node.kill();
                    node.disks.add(cluster.newDisk(disk.wantedClass(), ADDED_DISK_BYTES));
                }
            }
        }
    }

    /** Gives every disk all its room back. */
    void end() {
        for (SimulatedNode node : cluster.nodes) {
            for (SimulatedChunks.Content disk : node.disks) {
                disk.full = false;
                disk.capacity = disk.size;
            }
        }
    }
}
