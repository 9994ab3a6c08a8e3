package io.coffer.dataserver.rpc;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

import io.coffer.common.chunk.wire.FrameType;
import io.coffer.common.chunk.wire.HeldBuffer;
import io.coffer.common.chunk.wire.Lane;
import io.coffer.dataserver.chunk.LocalChunkWriter;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Moves the bytes of one write from its lane to its disk. Used by one thread of that disk at a time.
 *
 * <p>Invariant: it never reads beyond the end of its chunk, because further bytes on the lane belong to the next request.
 */
final class LaneIntake {
    /** A thread is woken only for so many bytes, or for the last ones. */
    private static final int WAKE_BYTES = 512 << 10;

    private final Lane lane;
    private final long length;
    private long received;

    LaneIntake(Lane lane, long length) {
        this.lane = lane;
        this.length = length;
    }

    boolean isComplete() {
        return received == length;
    }

    /** Moves one piece, or as much of it as has arrived. Returns whether further bytes may be there. */
    boolean moveTo(LocalChunkWriter writer) throws IOException {
        ByteBuffer room = writer.room();
        if (room != null) {
            read(room);
            writer.filled(room.position());
            return !room.hasRemaining();
        }
        try (HeldBuffer held = new HeldBuffer((int) Math.min(FrameType.MAX_BODY_BYTES, length - received))) {
            ByteBuffer piece = held.get();
            read(piece);
            if (piece.position() > 0) {
                writer.write(piece.slice(0, piece.position()));
            }
            return !piece.hasRemaining();
        }
    }

    private void read(ByteBuffer empty) throws IOException {
        verify(
                empty.position() == 0 && empty.limit() <= length - received,
                "a read from the lane would pass the end of its chunk");
        lane.read(empty);
        received += empty.position();
    }

    void whenMoreArrives(Runnable task) {
        checkState(!isComplete(), "the chunk has all its bytes");
        var _ = lane.readable((int) Math.min(WAKE_BYTES, length - received)).thenRun(task);
    }

    /** Only for a cancelled write. After a failure the caller closes the lane, so that it learns the cause first. */
    void closeLane() {
        lane.close();
    }
}
