package io.coffer.gateway.core.http.server;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.IntSupplier;

/** Sizes the buffer for a socket's next read from the previous reads, up to the connection's share of the budget. */
final class ReadSizer implements RecvByteBufAllocator {
    private static final int MIN_BYTES = 2 * 1024;

    /** A head and a small body. */
    private static final int INITIAL_BYTES = 8 * 1024;

    /** Small enough to stay in a processor's cache while the handler hashes and copies it. */
    private static final int MAX_BYTES = 128 * 1024;

    private final RecvByteBufAllocator adaptive =
            new AdaptiveRecvByteBufAllocator(MIN_BYTES, INITIAL_BYTES, MAX_BYTES).maxMessagesPerRead(1);
    private final IntSupplier allowance;

    ReadSizer(IntSupplier allowance) {
        this.allowance = allowance;
    }

    @Override
    @SuppressWarnings("deprecation") // there is no other kind of handle for transports
    public Handle newHandle() {
        return new CappedHandle((ExtendedHandle) adaptive.newHandle());
    }

    @SuppressWarnings("deprecation")
    private final class CappedHandle extends DelegatingHandle implements ExtendedHandle {
        CappedHandle(ExtendedHandle handle) {
            super(handle);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator alloc) {
            return alloc.directBuffer(guess());
        }

        @Override
        public int guess() {
            return Math.min(delegate().guess(), allowance.getAsInt());
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier maybeMoreDataSupplier) {
            return ((ExtendedHandle) delegate()).continueReading(maybeMoreDataSupplier);
        }
    }
}
