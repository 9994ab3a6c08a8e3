package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.id.DiskId;

/**
 * The memory of one write for frames that have arrived and are not yet on the disk. Thread-safe; never blocks.
 *
 * <p>A write reserves its whole window before the caller sends. A slow write gives the window back, and then takes memory for each piece as it arrives.
 * Otherwise a few hundred slow S3 clients would hold all windows without using them. Such pieces and short chunks cannot wait, so the windows of long chunks
 * leave them a reserve.
 */
final class WriteWindow {
    /** The window of a distant caller may grow to this multiple. */
    private static final int MAX_GROWTH = 8;

    private enum State {
        AWAITED,
        RESERVED,
        GIVEN_BACK,
        CLOSED
    }

    private final ChunkService service;
    private final DiskId disk;
    private final long bytes;

    /** Guarded by this, as is the next. */
    private State state = State.AWAITED;

    private long held;

    /** @param framedBytes the bytes of the chunk that come in frames; 0 if it has a lane */
    WriteWindow(ChunkService service, DiskId disk, long framedBytes) {
        this.service = service;
        this.disk = disk;
        this.bytes = Math.min(service.options().windowBytes(), framedBytes);
    }

    synchronized boolean isAwaited() {
        return state == State.AWAITED;
    }

    /** Reserves the window if the budget has room. Returns false if it is still awaited. */
    synchronized boolean tryOpen() {
        if (state == State.AWAITED && (bytes == 0 || tryTake())) {
            held += bytes;
            state = State.RESERVED;
        }
        return state != State.AWAITED;
    }

    private boolean tryTake() {
        return bytes <= ChunkTransport.MAX_SMALL_BYTES
                ? service.writing().tryTake(disk, bytes)
                : service.writing().tryTakeLeavingReserve(disk, bytes);
    }

    /** Adds up to so many bytes to a reserved window, while three quarters of the budget are free. Returns their number. */
    synchronized int widen(int most) {
        int more = (int) Math.min(most, MAX_GROWTH * bytes - held);
        if (state != State.RESERVED
                || more <= 0
                || service.writing().used() > service.options().writeBytes() / 4
                || !service.writing().tryTake(disk, more)) {
            return 0;
        }
        held += more;
        return more;
    }

    /** Counts a piece that arrives without a window: a slow write's, or one that a caller of the previous release has sent early. */
    synchronized boolean tryTakePiece(int length) {
        if (state == State.GIVEN_BACK) {
            if (!service.writing().tryTake(disk, length)) {
                return false;
            }
            held += length;
        }
        return true;
    }

    synchronized void giveBackPiece(int length) {
        if (state == State.GIVEN_BACK) {
            held -= length;
            service.writing().giveBack(disk, length);
        }
    }

    /** Gives the window back, or stops waiting for it, while the write holds no piece. */
    void giveBack() {
        release(State.GIVEN_BACK);
    }

    void close() {
        release(State.CLOSED);
    }

    private void release(State next) {
        long released;
        synchronized (this) {
            released = held;
            held = 0;
            if (state != State.CLOSED) {
                state = next;
            }
        }
        if (released > 0) {
            service.writing().giveBack(disk, released);
            service.threads().windowFreed();
        }
    }
}
