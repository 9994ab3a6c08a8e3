package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.HeldBuffer;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentPlacer;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.extent.PlacedExtent;
import io.coffer.gateway.store.payload.BodySealer;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The extents of one body, written one after the other, and encrypted if there is a sealer. Used by one thread. */
final class ExtentSequence implements AutoCloseable {
    /** The size of the zero buffer that pads the last extent. Only form uploads and bodies of unknown length end early. */
    private static final int FILLING_BYTES = 32 << 10;

    private final ExtentPlacer placer;
    private final ExtentReader reader;
    private final String policy;
    private final GroupId owner;
    private final long limit;
    private final @Nullable BodySealer sealer;
    private final List<Opened> extents = new ArrayList<>();
    private final HeldBuffer work = new HeldBuffer(BodySealer.workBytes(Long.MAX_VALUE));
    private BodySealer.@Nullable Run run;
    private int settled;

    /** Bytes that the last extent still takes. */
    private long room;

    /** Bytes behind the body's in the last extent. */
    private long filled;

    /** @param plainLength 0 unless the extent is compressed */
    private record Opened(PlacedExtent extent, long plainLength) {}

    /** @param limit the most bytes of the body in one extent */
    ExtentSequence(
            ExtentPlacer placer,
            ExtentReader reader,
            String policy,
            GroupId owner,
            long limit,
            @Nullable BodySealer sealer) {
        this.placer = placer;
        this.reader = reader;
        this.policy = policy;
        this.owner = owner;
        this.limit = limit;
        this.sealer = sealer;
    }

    /** The most bytes that one extent takes. */
    long limit() {
        return limit;
    }

    /** About how many bytes of all disks together an extent with so many bytes would take. */
    long bytesOnDisks(long length) throws RequestException, ChunkException {
        return placer.bytesOnDisks(policy, withTags(length));
    }

    private long withTags(long length) {
        return sealer == null ? length : SealedLayout.sealedLength(length);
    }

    /** Whether the last extent still takes bytes. */
    boolean isOpen() {
        return room > 0;
    }

    /** Begins an extent for so many of the client's bytes. */
    void open(long length) throws RequestException, ChunkException {
        openCompressed(length, 0);
    }

    /** Begins an extent of {@code length} bytes that stand for {@code plainLength} of the client's. */
    void openCompressed(long length, long plainLength) throws RequestException, ChunkException {
        run = sealer == null ? null : sealer.run(length, work.get());
        Seal seal = run == null ? Seal.NONE : run.seal();
        extents.add(new Opened(new PlacedExtent(placer, reader, policy, owner, withTags(length), seal), plainLength));
        room = length;
    }

    /** Moves as many bytes from the buffer into the open extent as that takes, and commits it when it is full. */
    void append(ByteBuffer piece) throws RequestException, ChunkException {
        int take = (int) Math.min(piece.remaining(), room);
        if (take == 0) {
            return;
        }
        PlacedExtent open = extents.getLast().extent();
        write(open, piece.slice(piece.position(), take));
        piece.position(piece.position() + take);
        room -= take;
        if (room == 0) {
            if (run != null) {
                open.write(run.tags());
            }
            open.commit();
            awaitAllBut(1);
        }
    }

    private void write(PlacedExtent open, ByteBuffer piece) throws RequestException, ChunkException {
        BodySealer.Run sealing = run;
        if (sealing == null) {
            open.write(piece);
            return;
        }
        for (ByteBuffer block = sealing.next(piece); block != null; block = sealing.next(piece)) {
            open.write(block);
        }
    }

    /** A body that ended early leaves an extent that was announced longer. The rest of it is zeros, which are no part of the object. */
    void fillLast() throws RequestException, ChunkException {
        filled = room;
        ByteBuffer zeros = ByteBuffer.allocate((int) Math.min(room, FILLING_BYTES));
        while (isOpen()) {
            append(zeros.clear());
        }
    }

    /** Waits until all extents count but the last {@code open}, so that syncing and receiving overlap. */
    void awaitAllBut(int open) throws ChunkException, RequestException {
        while (extents.size() - settled > open) {
            extents.get(settled).extent().await();
            settled++;
        }
    }

    /** The client's bytes in each extent, once all count. */
    List<ExtentSlice> slices() {
        List<ExtentSlice> slices = new ArrayList<>(extents.size());
        for (Opened opened : extents) {
            ExtentSlice slice = opened.extent().slice(slices.size() == extents.size() - 1 ? filled : 0);
            slices.add(opened.plainLength() == 0 ? slice : slice.asCompressed(opened.plainLength()));
        }
        return slices;
    }

    void discard() {
        extents.forEach(opened -> opened.extent().discard());
    }

    @Override
    public void close() {
        extents.forEach(opened -> opened.extent().close());
        work.close();
    }
}
