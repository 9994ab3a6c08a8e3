package io.coffer.gateway.api.bridge;

import io.coffer.gateway.core.http.CopyingSink;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/** Passes a response's body from the pipeline's thread to a reader. A body that breaks off fails the reader, and never looks complete. */
final class ResponsePipe implements CopyingSink {
    /** A reader that pauses for longer loses the response, so that it does not hold the gateway's buffers. */
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private static final int PIECE_BYTES = 64 << 10;

    /** The only empty piece. It ends the body, whether that is complete or not. */
    private static final byte[] END = new byte[0];

    private final BlockingQueue<byte[]> pieces = new ArrayBlockingQueue<>(2);
    private volatile boolean abandoned;
    private volatile boolean broken;
    private boolean finished;

    Reader reader() {
        return new Reader();
    }

    @Override
    public void write(ByteBuffer bytes) throws IOException {
        ByteBuffer rest = bytes.duplicate();
        while (rest.hasRemaining()) {
            byte[] piece = new byte[Math.min(rest.remaining(), PIECE_BYTES)];
            rest.get(piece);
            pass(piece);
        }
    }

    @Override
    public void finish() throws IOException {
        pass(END);
        finished = true;
    }

    @Override
    public void close() {
        if (!finished) {
            broken = true;
            // A full queue keeps the reader from waiting, and it sees the flag afterwards.
            boolean _ = pieces.offer(END);
        }
    }

    private void pass(byte[] piece) throws IOException {
        try {
            if (abandoned || !pieces.offer(piece, PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
                throw new IOException("the response is no longer read");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** The reading end. Used by one thread at a time. */
    final class Reader extends InputStream {
        private byte[] piece = new byte[0];
        private int position;
        private boolean ended;

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            while (position == piece.length) {
                if (broken || abandoned) {
                    throw new IOException("the response broke off");
                }
                if (ended) {
                    return -1;
                }
                piece = take();
                ended = piece.length == 0;
                position = 0;
            }
            int count = Math.min(length, piece.length - position);
            System.arraycopy(piece, position, into, offset, count);
            position += count;
            return count;
        }

        private byte[] take() throws InterruptedIOException {
            try {
                return pieces.take();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted");
            }
        }

        @Override
        public void close() {
            abandoned = true;
            pieces.clear();
        }
    }
}
