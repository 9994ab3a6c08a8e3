package io.coffer.common.chunk;

import io.coffer.common.hardware.HardwareReport;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Stores the chunks on one node's disks. It is called directly within a process or over the network. Thread-safe. */
public interface ChunkStore {
    /** The most chunks in one page of a listing. */
    int MAX_PAGE = 10_000;

    /** The most chunks that one call deletes. */
    int MAX_DELETES = 1000;

    /** The most chunks that one call looks up. Their addresses fit the frame that all releases accept. */
    int MAX_LOOKUPS = 50;

    /**
     * The time after requesting a commit for which a writer may rely on the answer. If the write reaches its quorum
     * later, the writer checks that the chunk is still there. A disk that may have lost chunks waits equally long
     * before it compares itself with the other members, so either the writer or the disk notices a loss.
     */
    Duration COMMIT_LEASE = Duration.ofSeconds(1);

    /** The value of a figure that a store does not track. */
    long UNKNOWN = -1;

    /**
     * Reserves room for a chunk and opens a writer. A store in another process may not have answered yet when this returns: its refusal
     * comes with {@link ChunkWriter#opened} and with every later call.
     *
     * @throws ChunkException if the disk is full, failed or unknown, the epoch is stale or the chunk exists
     */
    ChunkWriter create(ChunkDescriptor descriptor) throws ChunkException;

    /**
     * Fills {@code target} with the chunk's bytes from {@code offset}. Every block that is touched is verified first: the
     * buffer's content counts only when the call returns. Reads that start and end on 64 KiB borders (or at the chunk's end)
     * need no extra copy.
     *
     * @throws ChunkException NOT_FOUND, CORRUPT, DISK_FAILED, STALE_EPOCH, UNAVAILABLE
     */
    void read(ChunkAddress chunk, long offset, ByteBuffer target) throws ChunkException;

    /** Reads for a caller that knows its next reads. With an empty target, it does not wait for the hinted bytes. */
    default void read(ChunkAddress chunk, long offset, ByteBuffer target, ReadHint hint) throws ChunkException {
        read(chunk, offset, target);
    }

    /**
     * Asks for a long range that the caller will read in order and to its end. It never waits.
     *
     * @param isCiphertext whether the whole chunk is encrypted, and the caller will authenticate every byte that it uses. The bytes then travel without
     *     TLS, so an attacker on the network can see them, and can change them in a way that their checksums miss
     * @return null if the bytes are better read piece by piece now
     */
    default @Nullable ChunkRun openRun(ChunkAddress chunk, long offset, int length, boolean isCiphertext) {
        return null;
    }

    /** The round trip to a distant node, or zero if it is near or not connected. It never waits. */
    default Duration distance() {
        return Duration.ZERO;
    }

    /**
     * Reads like {@link #read}, but only if that waits for neither the network nor a disk.
     *
     * @return false if it would have to wait, or if anything is wrong; the target's position is then where it was
     */
    default boolean readCached(ChunkAddress chunk, long offset, ByteBuffer target) {
        return false;
    }

    /**
     * Deletes a chunk; idempotent. Its space comes back later. Works on a full disk.
     *
     * @return whether it was there
     */
    boolean delete(ChunkAddress chunk) throws ChunkException;

    /**
     * Deletes chunks side by side, so that they share syncs and round trips.
     *
     * @param chunks at most {@value #MAX_DELETES}
     * @return the result for each chunk, in the same order
     */
    List<Deletion> deleteAll(List<ChunkAddress> chunks);

    /**
     * Whether the disk has the chunk, as far as it knows without reading it. A chunk whose file is known to be lost is not there, although lists
     * name it until it is repaired or deleted.
     *
     * @throws ChunkException CORRUPT if the chunk was found damaged and has not been repaired; DISK_FAILED, STALE_EPOCH, UNAVAILABLE
     */
    boolean has(ChunkAddress chunk) throws ChunkException;

    /**
     * Returns the given chunks for which {@link #has} is false. A damaged chunk counts as present, because its node
     * repairs it anyway.
     *
     * @param chunks 1 to {@value #MAX_LOOKUPS} chunks of one disk
     */
    default List<ChunkAddress> absent(List<ChunkAddress> chunks) throws ChunkException {
        List<ChunkAddress> absent = new ArrayList<>();
        for (ChunkAddress chunk : chunks) {
            try {
                if (!has(chunk)) {
                    absent.add(chunk);
                }
            } catch (ChunkException e) {
                if (e.error() != ChunkError.CORRUPT) {
                    throw e;
                }
            }
        }
        return absent;
    }

    /**
     * Reports to the node that one of its members lacks a chunk that it should have. If the node confirms this, it
     * later copies the chunk from another member. A store that doesn't repair does nothing.
     */
    default void reportMissing(ChunkAddress chunk) throws ChunkException {}

    /**
     * The chunks of a disk in ascending order of extent id, for the comparison with metadata. Their addresses have the newest epoch that the node
     * knows, so they are accepted even if the map no longer has the volume.
     *
     * @param after exclusive start, or null for the first page
     * @param bornBeforeMillis only extents born earlier than this
     * @param limit at most {@value #MAX_PAGE}
     */
    List<ChunkDescriptor> list(DiskId disk, @Nullable ExtentId after, long bornBeforeMillis, int limit)
            throws ChunkException;

    /**
     * The chunks of one volume on a disk in ascending order of extent id, for the comparison of members. To begin at a time, {@code after}
     * is {@link ExtentId#lastBefore}.
     *
     * @param limit at most {@value #MAX_PAGE}; a page ends between extents, so it may be a few chunks longer
     */
    ChunkPage listVolume(DiskId disk, VolumeId volume, @Nullable ExtentId after, int limit) throws ChunkException;

    /**
     * Durably records a volume's epoch on the disk, and waits for every commit that began under an older epoch. Afterwards nothing
     * older is committed, and a listing shows all earlier commits.
     *
     * <p>A read-only disk keeps the epoch in memory only: it has no commits to stop, and after a remount it learns the epoch from
     * the first request.
     *
     * @throws ChunkException STALE_EPOCH if the disk knows a newer epoch; UNAVAILABLE until its node has registered after a start
     */
    void fence(DiskId disk, VolumeId volume, long epoch) throws ChunkException;

    /** The current state and space of each disk of the node. */
    List<DiskStatus> disks() throws ChunkException;

    /** The drives and sensors of the node's host. */
    default HardwareReport hardware() throws ChunkException {
        return HardwareReport.NONE;
    }

    /**
     * Turns the locate LED of the drive with this serial number on or off.
     *
     * @throws ChunkException UNAVAILABLE, with the reason for an operator
     */
    default void setLocateLed(String serial, boolean on) throws ChunkException {
        throw new ChunkException(ChunkError.UNAVAILABLE, "its node cannot switch LEDs");
    }

    /** About how many bytes the node has moved for requests of clients since it started, or {@link #UNKNOWN}. Repair yields to them. */
    default long clientBytes() throws ChunkException {
        return UNKNOWN;
    }

    /** The disks on which background work has used up its share of the disk's time while clients need the remainder. */
    default Set<DiskId> crowdedDisks() throws ChunkException {
        return Set.of();
    }
}
