package io.coffer.common.cluster;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * A disk in the cluster map. {@code totalBytes} and {@code freeBytes} come from its dataserver's last report.
 *
 * @param path the mount point on its node, for display
 * @param draining whether an operator is emptying this disk alone; placement asks {@link ClusterMap#isDraining}, which includes its node
 * @param slow whether it is much slower than its peers, so that reads and writes prefer other disks
 * @param drive equal for the disks of a node that are parts of one drive; empty for a disk that counts as a drive of its own
 */
public record Disk(
        DiskId id,
        NodeId node,
        String path,
        State state,
        long totalBytes,
        long freeBytes,
        boolean draining,
        boolean slow,
        DiskClass diskClass,
        String drive) {
    /** A disk is nearly full when its free space is below its size divided by this number. */
    private static final int NEARLY_FULL_FRACTION = 50;

    /** The operations that a disk accepts. */
    public enum State {
        /** Reads and writes. */
        HEALTHY,
        /** Reads and deletes only: the disk is full or mounted read-only. */
        READ_ONLY,
        /** None: an fsync or the medium failed. Its chunks are rebuilt elsewhere. */
        FAILED;

        public ValueMessages.DiskState toMessage() {
            return switch (this) {
                case HEALTHY -> ValueMessages.DiskState.HEALTHY;
                case READ_ONLY -> ValueMessages.DiskState.DISK_READ_ONLY;
                case FAILED -> ValueMessages.DiskState.FAILED;
            };
        }

        public static State fromMessage(ValueMessages.DiskState m) {
            return switch (m) {
                case HEALTHY -> State.HEALTHY;
                case DISK_READ_ONLY -> State.READ_ONLY;
                case FAILED -> State.FAILED;
                case UNRECOGNIZED -> throw new IllegalArgumentException("unknown disk state");
            };
        }
    }

    /** A disk of the default class that is neither slow nor being drained. */
    public Disk(DiskId id, NodeId node, String path, State state, long totalBytes, long freeBytes) {
        this(id, node, path, state, totalBytes, freeBytes, false, false, DiskClass.DEFAULT, "");
    }

    /** Represents an unknown disk at a path, so that the empty mount point does not become a new disk until an operator allows it. */
    public static Disk placeholder(NodeId node, String path) {
        UUID id = UUID.nameUUIDFromBytes((node + " " + path).getBytes(StandardCharsets.UTF_8));
        return new Disk(new DiskId(id), node, path, State.FAILED, 0, 0);
    }

    public boolean isPlaceholder() {
        return id.equals(placeholder(node, path).id);
    }

    /** Whether the disk has not failed and its node, which the caller has looked up, is up. */
    public boolean isInUse(@Nullable Node own) {
        return own != null && own.state() == Node.State.UP && state != State.FAILED;
    }

    /** Whether it is full, or has too little room to catch up on writes that it misses. A full disk reports no free bytes. */
    public boolean isNearlyFull() {
        return state != State.FAILED && freeBytes < nearlyFullBytes();
    }

    /** Whether it refuses writes for lack of room, as opposed to a disk that is mounted read-only. */
    public boolean isFull() {
        return state == State.READ_ONLY && isNearlyFull();
    }

    /** The free part of the disk, from 0 to 1. */
    public double freeFraction() {
        return totalBytes == 0 ? 0 : (double) freeBytes / totalBytes;
    }

    /** The bytes that it can take before it is nearly full. */
    public long spareBytes() {
        return hasRoom() ? freeBytes - nearlyFullBytes() : 0;
    }

    /** The free bytes below which it is nearly full. */
    public long nearlyFullBytes() {
        return totalBytes / NEARLY_FULL_FRACTION;
    }

    /** Whether it may get new members. */
    public boolean hasRoom() {
        return state == State.HEALTHY && !isNearlyFull();
    }

    public Disk withReport(State newState, long newTotalBytes, long newFreeBytes) {
        return new Disk(id, node, path, newState, newTotalBytes, newFreeBytes, draining, slow, diskClass, drive);
    }

    public Disk withDraining(boolean other) {
        return new Disk(id, node, path, state, totalBytes, freeBytes, other, slow, diskClass, drive);
    }

    public Disk withSlow(boolean other) {
        return new Disk(id, node, path, state, totalBytes, freeBytes, draining, other, diskClass, drive);
    }

    public Disk withClass(DiskClass other) {
        return new Disk(id, node, path, state, totalBytes, freeBytes, draining, slow, other, drive);
    }

    public Disk withDrive(String other) {
        return new Disk(id, node, path, state, totalBytes, freeBytes, draining, slow, diskClass, other);
    }

    public ValueMessages.Disk toMessage() {
        return ValueMessages.Disk.newBuilder()
                .setId(IdCodec.encode(id))
                .setNode(IdCodec.encode(node))
                .setPath(path)
                .setState(state.toMessage())
                .setTotalBytes(totalBytes)
                .setFreeBytes(freeBytes)
                .setDraining(draining)
                .setSlow(slow)
                .setDiskClass(diskClass.stored())
                .setDrive(drive)
                .build();
    }

    public static Disk fromMessage(ValueMessages.Disk m) {
        return new Disk(
                IdCodec.disk(m.getId()),
                IdCodec.node(m.getNode()),
                m.getPath(),
                State.fromMessage(m.getState()),
                m.getTotalBytes(),
                m.getFreeBytes(),
                m.getDraining(),
                m.getSlow(),
                DiskClass.fromStored(m.getDiskClass()),
                m.getDrive());
    }
}
