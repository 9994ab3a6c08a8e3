package io.coffer.gateway.core.http.server;

import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;

/**
 * The event loop's side of the running exchange. It receives the body, and knows how much of the body has arrived, whether the response has begun, and
 * whether the connection stays open afterwards.
 */
final class CurrentExchange {
    /** Buffers that were filled less than a quarter are replaced by smaller ones while they wait. */
    private static final int MIN_SPARSE_BYTES = 4096;

    private final HttpExchange exchange;
    private final BodyFraming framing;

    /** The client waits for 100 Continue, or for a refusal, before it goes on. */
    private boolean continueDue;

    private boolean dispatched;
    private boolean bodySeen;
    private boolean answerBegun;
    private boolean last;

    /** @param last whether the connection ends behind the answer */
    CurrentExchange(HttpExchange exchange, RequestHead head, boolean last) {
        this.exchange = exchange;
        this.framing = BodyFraming.of(head);
        this.continueDue = head.expectContinue();
        this.last = last;
    }

    HttpExchange exchange() {
        return exchange;
    }

    InboundBody body() {
        return exchange.inbound();
    }

    BodyFraming framing() {
        return framing;
    }

    /** Whether the handler is still to be started; it is from now on. */
    boolean takeDispatch() {
        boolean due = !dispatched;
        dispatched = true;
        return due;
    }

    /** Whether the client is to be told to go on; it is from now on. */
    boolean takeContinue() {
        boolean due = continueDue;
        continueDue = false;
        return due;
    }

    /** Passes the next bytes of the body to its reader. */
    void receiveBody(ByteBuf in, ByteBufAllocator allocator) {
        try {
            ByteBuf bytes = framing.next(in);
            if (bytes != null) {
                bodySeen = true;
                body().offer(compact(bytes, allocator));
            }
            if (framing.ended()) {
                body().end(framing.trailers());
            }
        } catch (HttpFaultException e) {
            dropBody(in, RequestBodyException.Reason.MALFORMED);
        }
    }

    /** The handler answers the failure. No later input can be trusted, so the body drops it. */
    void dropBody(ByteBuf in, RequestBodyException.Reason reason) {
        in.skipBytes(in.readableBytes());
        endConnection();
        body().fail(reason);
    }

    private static ByteBuf compact(ByteBuf bytes, ByteBufAllocator allocator) {
        int capacity =
                bytes.unwrap() == null ? bytes.capacity() : bytes.unwrap().capacity();
        if (capacity <= MIN_SPARSE_BYTES || bytes.readableBytes() >= capacity / 4) {
            return bytes;
        }
        try {
            return allocator.directBuffer(bytes.readableBytes()).writeBytes(bytes);
        } finally {
            bytes.release();
        }
    }

    void answerBegins() {
        answerBegun = true;
    }

    /** Whether neither the request's body nor its answer has begun. */
    boolean isUntouched() {
        return !bodySeen && !answerBegun;
    }

    /** Whether the body is over, and had no bytes. */
    boolean hasEmptyBody() {
        return framing.ended() && !bodySeen;
    }

    /** The connection ends behind the answer. */
    void endConnection() {
        last = true;
    }

    boolean isLast() {
        return last;
    }

    /**
     * Whether the rest of the request's body will be, or can be made to be, out of the way of the next request.
     *
     * @param drainBytes the most that is read and thrown away
     */
    boolean leavesRoomForNext(long drainBytes) {
        if (continueDue && !bodySeen) {
            // Nobody can know whether the body will come. An empty one can't, but clients that got an answer
            // in place of 100 Continue don't read the next one right (botocore).
            return false;
        }
        if (framing.ended()) {
            return true;
        }
        // Too slow before, or broken.
        return !body().failed() && framing.remaining() <= drainBytes;
    }
}
