package io.coffer.gateway.core.http.server;

import io.coffer.common.io.CountedBytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.DefaultFileRegion;
import io.netty.channel.FileRegion;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import org.jspecify.annotations.Nullable;

/** Bytes that the handler's thread hands to the event loop for sending. The piece notifies its sink when the write succeeds or fails. */
final class OutboundPiece implements ChannelFutureListener {
    private final ByteBuffer bytes;
    private final int length;
    private final @Nullable OutboundSink sink;

    /** The same bytes in a file; null if they lie in none. */
    private @Nullable FileRegion region;

    /** A part of a file that stays open when the part has been sent. */
    private static final class Part extends DefaultFileRegion {
        Part(FileChannel file, long position, long count) {
            super(file, position, count);
        }

        @Override
        protected void deallocate() {}
    }
    /** Gives the memory back; null once that is done, or if there is nothing to give back. */
    private @Nullable Runnable release;

    private OutboundPiece(ByteBuffer bytes, @Nullable Runnable release, @Nullable OutboundSink sink) {
        this.bytes = bytes.slice(); // the caller may go on in its own
        this.length = bytes.remaining();
        this.release = release;
        this.sink = sink;
    }

    /** Wraps bytes that never change and need no notification. */
    static OutboundPiece of(byte[] bytes) {
        return new OutboundPiece(ByteBuffer.wrap(bytes), null, null);
    }

    static OutboundPiece of(ByteBuffer bytes, @Nullable OutboundSink sink) {
        return new OutboundPiece(bytes, null, sink);
    }

    /** @param release runs once, when the bytes are no longer needed */
    static OutboundPiece lent(ByteBuffer bytes, Runnable release, OutboundSink sink) {
        return new OutboundPiece(bytes, release, sink);
    }

    /** Takes one hold on the bytes. */
    static OutboundPiece of(CountedBytes shared, int offset, int length, OutboundSink sink) {
        OutboundPiece piece = new OutboundPiece(shared.slice(offset, length), shared::release, sink);
        FileChannel file = shared.file();
        if (file != null) {
            piece.region = new Part(file, shared.position() + offset, length);
        }
        return piece;
    }

    /** The bytes as a part of a file, for a socket that can send those; null if they lie in none. */
    @Nullable
    FileRegion region() {
        return region;
    }

    /** For the network, which is to tell the piece when it has taken them. */
    ByteBuf bytes() {
        return Unpooled.wrappedBuffer(bytes);
    }

    int length() {
        return length;
    }

    /** Copies the bytes, and gives their memory back. The piece still stands for them until they are sent. */
    void copyTo(ByteBuf out) {
        out.writeBytes(bytes);
        giveBack();
    }

    /** Gives up on the piece before the network has seen it. */
    void drop() {
        end(false);
    }

    @Override
    public void operationComplete(ChannelFuture future) {
        end(future.isSuccess());
    }

    private void end(boolean sent) {
        giveBack();
        if (sink != null) {
            sink.done(length, sent);
        }
    }

    private void giveBack() {
        Runnable once = release;
        if (once != null) {
            release = null;
            once.run();
        }
    }
}
