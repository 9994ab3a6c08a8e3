package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Writes one extent, and moves it to another volume if necessary. While all its bytes are still buffered, an extent that a member
 * misses is rewritten to a volume whose members all accept it, if one exists. Later the write continues without the member, and
 * succeeds once the cluster map marks that member as behind. A coded write that loses its write quorum at that stage is finished on
 * the remaining members, read back and written elsewhere. So is any extent that a member misses for lack of space. Used by one
 * thread.
 */
public final class PlacedExtent implements AutoCloseable {
    private final ExtentPlacer placer;
    private final ExtentReader reader;
    private final Destination destination;
    private final GroupId owner;
    private final long length;
    private final Seal seal;

    /** Volumes that didn't take it. */
    private final Set<VolumeId> refused = new HashSet<>();

    private ExtentWriter writer;
    private @Nullable PooledBuffer kept;

    /** An attempt that doesn't count, but from which all bytes can be read for the next one. */
    private @Nullable ExtentWriter readable;

    /**
     * @param policy the name of its protection policy
     * @param length bytes that are written to it
     * @param seal if they are encrypted; then the last of them are tags
     */
    public PlacedExtent(ExtentPlacer placer, ExtentReader reader, String policy, GroupId owner, long length, Seal seal)
            throws ChunkException, RequestException {
        this.placer = placer;
        this.reader = reader;
        this.destination = Destination.of(placer.policy(policy), length);
        this.owner = owner;
        this.length = length;
        this.seal = seal;
        // Only an extent whose bytes are kept can still overflow when the small class fails it halfway.
        this.kept = destination.first() == null ? null : placer.kept().tryAcquire(length);
        try {
            Optional<ExtentWriter> first =
                    kept == null ? Optional.empty() : placer.openFirst(destination, length, refused);
            if (first.isPresent()) {
                this.writer = first.get();
                return;
            }
        } catch (RequestException | RuntimeException e) {
            release();
            throw e;
        }
        release();
        this.writer = placer.open(destination, length, refused);
        if (isOnSeveralNodes(writer.volume())) {
            kept = placer.kept().tryAcquire(length);
        }
    }

    /** A retry is worthwhile only if members can fail independently, which those of one process cannot. */
    private static boolean isOnSeveralNodes(Volume volume) {
        return volume.members().stream().map(Member::node).distinct().count() > 1;
    }

    /** Appends the buffer's remaining bytes; consumes the buffer. */
    public void write(ByteBuffer data) throws ChunkException, RequestException {
        keep(data.duplicate());
        ChunkException failure = null;
        try {
            writer.write(data.duplicate());
        } catch (ChunkException e) {
            failure = e;
        }
        data.position(data.limit());
        if (failure != null || isWorthMoving()) {
            move(failure);
        }
    }

    private void keep(ByteBuffer data) throws ChunkException, RequestException {
        if (kept == null) {
            return;
        }
        ByteBuffer copy = kept.buffer();
        if (data.remaining() <= copy.remaining()) {
            copy.put(data);
            return;
        }
        // A fast upload gets here sooner than the refusal of a node that has just died, and this is its last chance to
        // move.
        writer.awaitOpenings();
        while (isWorthMoving()) {
            move(null);
            writer.awaitOpenings();
        }
        release();
    }

    private boolean isWorthMoving() throws RequestException {
        return kept != null
                && writer.isDegraded()
                && (!writer.hasQuorum() || placer.isWholeLeft(writer.volume().policy(), withThis()));
    }

    private Set<VolumeId> withThis() {
        Set<VolumeId> all = new HashSet<>(refused);
        all.add(writer.volume().id());
        return all;
    }

    /**
     * Writes what is there to another volume, and whatever fails on the way to yet another.
     *
     * @param failure why it has to be, or null if it need not
     */
    private void move(@Nullable ChunkException failure) throws ChunkException, RequestException {
        ChunkException why = failure;
        while (true) {
            PooledBuffer bytes = kept;
            ExtentWriter source = readable;
            if (bytes == null && source == null) {
                throw why == null ? new ChunkException(ChunkError.UNAVAILABLE, "a member is gone") : why;
            }
            boolean stale = writer.isStale();
            writer.close();
            if (!writer.equals(source)) {
                writer.discard();
            }
            if (stale) {
                placer.refreshMap();
            }
            refused.add(writer.volume().id());
            placer.moving();
            writer = placer.open(destination, length, refused);
            try {
                if (bytes != null) {
                    writer.write(bytes.buffer().duplicate().flip());
                } else if (source != null) {
                    reader.readAll(slice(source, length), source.missed(), writer::write);
                }
                if (!isWorthMoving()) {
                    return;
                }
            } catch (ChunkException e) {
                why = e;
            }
        }
    }

    /** Asks for durability; {@link #await} waits for it. */
    public void commit() {
        writer.commit();
    }

    /** Returns when the extent counts. */
    public void await() throws ChunkException, RequestException {
        while (true) {
            ChunkException failure = null;
            try {
                placer.crowding().await(writer, length);
            } catch (ChunkException e) {
                failure = e;
            }
            if (failure == null && !isWorthMoving()) {
                if (writer.missed().isEmpty() || placer.settle(writer)) {
                    placer.confirm(writer);
                    if (destination.first() != null && !destination.isFirst(writer.volume())) {
                        placer.overflowed();
                    }
                    release();
                    discardReadable();
                    return;
                }
                failure = new ChunkException(
                        ChunkError.STALE_EPOCH, "volume " + writer.volume().id() + " got other members");
                placer.refreshMap();
            }
            if (readable == null && kept == null && writer.canBeReadBack()) {
                readable = writer;
            }
            move(failure);
            writer.commit();
        }
    }

    /**
     * Returns the extent's slice after a successful write.
     *
     * @param unused bytes at its end that belong to no object
     */
    public ExtentSlice slice(long unused) {
        ExtentSlice slice = slice(writer, (seal.isNone() ? length : SealedLayout.openLength(length)) - unused);
        return isStandIn() ? slice.asStandInFor(destination.kind()) : slice;
    }

    /** Whether it is kept as copies although it should be coded, or without a site that should have it. */
    public boolean isStandIn() {
        return destination.isStandIn(writer.volume());
    }

    private ExtentSlice slice(ExtentWriter written, long bytes) {
        return new ExtentSlice(written.extent(), written.volume().id(), owner, length, 0, bytes, seal);
    }

    /** Deletes the chunks of a write that will not be committed. */
    public void discard() {
        writer.discard();
        discardReadable();
    }

    private void discardReadable() {
        if (readable != null) {
            readable.discard();
            readable = null;
        }
    }

    private void release() {
        PooledBuffer copy = kept;
        if (copy != null) {
            kept = null;
            copy.close();
        }
    }

    @Override
    public void close() {
        release();
        writer.close();
    }
}
