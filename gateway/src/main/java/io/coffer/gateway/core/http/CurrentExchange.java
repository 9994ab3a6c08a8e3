package io.coffer.gateway.core.http;

/**
 * Holds the event loop's state of the running exchange: how much of the body has arrived, whether the response has begun, and
 * whether the connection stays open afterwards.
 */
final class CurrentExchange {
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

    void bodyArrives() {
        bodySeen = true;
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
