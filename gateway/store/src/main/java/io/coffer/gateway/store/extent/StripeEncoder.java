package io.coffer.gateway.store.extent;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.Striping;
import io.coffer.common.io.PooledBuffer;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Splits the bytes of one extent into erasure-coded chunks as they arrive. Data go to their chunk at once and are added to the
 * parity of their row, which is sent when the row is full. The encoder therefore buffers only one cell for each parity chunk. Used
 * by one thread.
 */
final class StripeEncoder implements AutoCloseable {
    private final ErasureCode code;
    private final Striping striping;
    private final ParityCells pool;
    private final List<PooledBuffer> cells;
    private final ByteBuffer[] parity;
    private long position;
    private boolean closed;

    /** Takes the next bytes of a chunk. It must not keep the buffer, and may consume it. */
    @FunctionalInterface
    interface Chunks {
        void append(int index, ByteBuffer bytes);
    }

    /** @param cells one from the pool for each parity chunk; they are given back when it is closed */
    StripeEncoder(ProtectionScheme.ErasureCoded scheme, long extentLength, ParityCells pool, List<PooledBuffer> cells) {
        this.pool = pool;
        this.code = ErasureCode.of(scheme);
        this.striping = new Striping(extentLength, scheme.data());
        this.cells = cells;
        this.parity = cells.stream().map(PooledBuffer::buffer).toArray(ByteBuffer[]::new);
    }

    /** Consumes the buffer. Behind the extent's last byte it fills the last row with zeros. */
    void write(ByteBuffer data, Chunks chunks) {
        if (closed) {
            throw new IllegalStateException("the parity cells were given back");
        }
        cut(data, chunks);
        if (position == striping.extentLength()) {
            cut(ByteBuffer.allocate(striping.padding()), chunks);
        }
    }

    private void cut(ByteBuffer data, Chunks chunks) {
        while (data.hasRemaining()) {
            Striping.Place place = striping.locate(position);
            int length = Math.min(data.remaining(), place.left());
            int end = place.cellOffset() + length;
            ByteBuffer piece = data.slice(data.position(), length);
            for (ByteBuffer cell : parity) {
                cell.limit(end).position(place.cellOffset());
            }
            addToParity(place.index(), piece);
            chunks.append(place.index(), piece);
            if (length == place.left() && place.index() == striping.data() - 1) {
                for (int i = 0; i < parity.length; i++) {
                    chunks.append(striping.data() + i, parity[i].slice(0, end));
                }
            }
            data.position(data.position() + length);
            position += length;
        }
    }

    /** Compressed and rewritten bytes come on the heap, where coding is several times slower than copying them out first. */
    private void addToParity(int index, ByteBuffer piece) {
        try (PooledBuffer copy =
                piece.isDirect() ? null : pool.tryTake(1).map(List::getFirst).orElse(null)) {
            code.addToParity(
                    index,
                    copy == null ? piece : copy.buffer().put(piece.duplicate()).flip(),
                    parity);
        }
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            cells.forEach(PooledBuffer::close);
        }
    }
}
