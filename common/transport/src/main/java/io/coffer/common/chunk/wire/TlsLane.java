package io.coffer.common.chunk.wire;

import static com.google.common.base.Verify.verify;

import io.coffer.common.rpc.NodeConnection;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;

/**
 * Continues a connection's TLS session on a lane. It relies on BoringSSL's engine, which accepts parts of records and fills targets of any
 * size.
 *
 * <p>Invariant: the records leave in the order in which they were encrypted. So no new bytes are encrypted while a record is unsent.
 */
final class TlsLane implements Lane {
    /** The most bytes of one record, with its header and tag. */
    private static final int RECORD_BYTES = (16 << 10) + 256;

    /** Room for the records of one whole piece. */
    private static final int BUFFER_BYTES = FrameType.MAX_BODY_BYTES + RECORD_BYTES;

    private final Lane socket;
    private final NodeConnection connection;

    /** Guarded by this, as is all that follows. */
    private final SSLEngine engine;

    private final HeldBuffer received = new HeldBuffer(BUFFER_BYTES);
    private final HeldBuffer unsent = new HeldBuffer(BUFFER_BYTES);
    private boolean released;

    TlsLane(Lane socket, SSLEngine engine, NodeConnection connection) {
        this.socket = socket;
        this.connection = connection;
        this.engine = ReferenceCountUtil.retain(engine);
        var _ = socket.closed().thenRun(this::release);
    }

    @Override
    public synchronized void read(ByteBuffer target) throws IOException {
        requireOpen();
        ByteBuffer records = received.isHeld() ? received.get() : received.get().limit(0);
        decrypt(records, target);
        for (boolean more = true; more && target.hasRemaining(); ) {
            socket.read(records.clear());
            connection.carried(records.position());
            more = !records.hasRemaining();
            decrypt(records.flip(), target);
        }
        if (!records.hasRemaining()) {
            received.close();
        }
    }

    /** The engine may hold the rest of a record, so it is asked even without new bytes. */
    private void decrypt(ByteBuffer records, ByteBuffer target) throws IOException {
        engine.unwrap(records, target);
        while (records.hasRemaining() && target.hasRemaining()) {
            requireProgress(engine.unwrap(records, target));
        }
    }

    @Override
    public synchronized boolean write(ByteBuffer source) throws IOException {
        requireOpen();
        boolean sent = !unsent.isHeld() || socket.write(unsent.get());
        while (sent && source.hasRemaining()) {
            verify(!unsent.isHeld() || !unsent.get().hasRemaining(), "unsent records would be overwritten");
            ByteBuffer records = unsent.get().clear();
            while (source.hasRemaining() && records.remaining() >= RECORD_BYTES) {
                requireProgress(engine.wrap(source, records));
            }
            connection.carried(records.position());
            sent = socket.write(records.flip());
        }
        if (sent) {
            unsent.close();
        }
        return sent;
    }

    private static void requireProgress(SSLEngineResult result) throws IOException {
        if (result.bytesConsumed() == 0 && result.bytesProduced() == 0) {
            throw new IOException("the lane's TLS session has ended: " + result.getStatus());
        }
    }

    private void requireOpen() throws IOException {
        if (released) {
            throw new IOException("the lane is closed");
        }
    }

    /** The engine may hold the beginning of a record, whose bytes will not arrive again. */
    @Override
    public CompletableFuture<Void> readable(int bytes) {
        return socket.readable(Math.max(1, bytes - RECORD_BYTES));
    }

    @Override
    public CompletableFuture<Void> writable() {
        return socket.writable();
    }

    @Override
    public Lane bare() {
        return socket;
    }

    @Override
    public boolean isWorn() {
        return connection.isWorn();
    }

    @Override
    public CompletableFuture<Void> closed() {
        return socket.closed();
    }

    @Override
    public void close() {
        socket.close();
    }

    private synchronized void release() {
        released = true;
        received.close();
        unsent.close();
        ReferenceCountUtil.release(engine);
    }
}
