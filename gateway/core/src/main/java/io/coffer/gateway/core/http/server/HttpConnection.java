package io.coffer.gateway.core.http.server;

import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.http.RequestBodyException;
import io.coffer.gateway.core.http.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.DecoderException;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves one client's connection, strictly one request after another. Everything runs on its event loop, except {@link #execute},
 * {@link #context}, {@link #direct}, {@link #evict} and the methods of {@link InboundBody.Source}.
 *
 * <p>Invariants: at most one exchange runs at a time. The next head is parsed only when the exchange has ended, its body is
 * consumed, and the client has read enough of the responses. Nothing is received beyond the connection's memory allowance.
 */
final class HttpConnection extends ChannelInboundHandlerAdapter implements InboundBody.Source {
    private static final Logger LOG = LoggerFactory.getLogger(HttpConnection.class);

    /** The limit for bytes buffered beyond the current request: two reads. Netty keeps reading after a client has closed its side. */
    private static final int MAX_PENDING_BYTES = 256 * 1024;

    /** The value of {@link #idleSinceNanos} during a request. */
    static final long BUSY = Long.MAX_VALUE;

    private enum Phase {
        /** Between requests, or within a head. */
        HEAD,
        EXCHANGE,
        /** The exchange is over, but the rest of its body is still arriving. */
        DRAIN,
        /** The last response has been sent; further input is discarded until the client closes. */
        LINGER,
        CLOSED
    }

    private final ServerContext context;
    private final ConnectionSet connections;
    private final HeadParser parser;
    private final ConnectionDeadline deadline;
    private final LeftoverBody leftover = new LeftoverBody();

    private @Nullable ChannelHandlerContext channelContext;
    private @Nullable ConnectionOutput channelOutput;
    /** Known with the first request. */
    private @Nullable ClientInfo peer;

    private Phase phase = Phase.HEAD;
    private boolean inputClosed;

    /** Whether reading has been off since before the current read. Netty reads all the same after a client has closed its side. */
    private boolean unasked;

    /** The bytes received after the current request. */
    private @Nullable ByteBuf pending;

    /** Null while there is none. */
    private @Nullable CurrentExchange current;

    /** Whether the server is shutting down or needs this connection's slot. */
    private boolean draining;

    private volatile long idleSinceNanos = System.nanoTime();

    HttpConnection(ServerContext context, ConnectionSet connections) {
        this.context = context;
        this.connections = connections;
        this.parser = new HeadParser(context.limits().head());
        this.deadline = new ConnectionDeadline(context.limits());
    }

    ServerContext context() {
        return context;
    }

    @Nullable
    DirectWrites direct() {
        return output().direct();
    }

    long socketRoom() {
        return SocketRoom.of(netty().channel());
    }

    /** Runs a task on the event loop; false if that has ended. */
    boolean execute(Runnable task) {
        try {
            netty().channel().eventLoop().execute(task);
            return true;
        } catch (RejectedExecutionException e) {
            return false;
        }
    }

    private ChannelHandlerContext netty() {
        ChannelHandlerContext here = channelContext;
        if (here == null) {
            throw new IllegalStateException("not in a pipeline");
        }
        return here;
    }

    private ConnectionOutput output() {
        ConnectionOutput here = channelOutput;
        if (here == null) {
            throw new IllegalStateException("not in a pipeline");
        }
        return here;
    }

    // Life

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channelContext = ctx;
        channelOutput = new ConnectionOutput(ctx, context);
        ctx.channel().config().setRecvByteBufAllocator(new ReadSizer(this::allowance));
        deadline.awaitHead();
        if (connections.add(this)) {
            drain();
        }
    }

    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        closed();
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        closed();
    }

    private void closed() {
        if (phase == Phase.CLOSED) {
            return;
        }
        phase = Phase.CLOSED;
        CurrentExchange open = current;
        if (open == null) {
            connections.remove(this);
        } else {
            open.body().fail(RequestBodyException.Reason.INCOMPLETE);
            if (open.exchange().wireDone()) {
                exchangeOver(open.exchange());
            }
        }
        dropPending();
    }

    private void dropPending() {
        ByteBuf left = pending;
        if (left != null) {
            pending = null;
            left.release();
        }
    }

    /** Ends the connection in a way that the client cannot mistake for a complete response. */
    void abort() {
        output().abort();
    }

    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException || cause instanceof DecoderException) {
            LOG.debug("connection of {} failed", ctx.channel().remoteAddress(), cause);
        } else {
            LOG.warn("connection of {} failed", ctx.channel().remoteAddress(), cause);
        }
        ctx.close();
    }

    /** Begins the shutdown: an idle connection ends now, and a busy one after its current response. */
    void drain() {
        draining = true;
        if (phase == Phase.HEAD && !parser.started() && pending == null) {
            phase = Phase.LINGER; // no request is taken any more whose answer could not be sent
            output().closeWhenSent();
        } else if (phase == Phase.LINGER) {
            deadline.awaitClose(draining);
        }
    }

    /** When the last answer left, or the start of the connection. */
    long idleSinceNanos() {
        return idleSinceNanos;
    }

    /** Gives up the place of an idle connection. A request that has just begun is answered first. Returns false if the server has ended. */
    boolean evict() {
        idleSinceNanos = BUSY;
        return execute(() -> {
            draining = true;
            if (current == null) {
                netty().close();
            }
        });
    }

    // Receiving

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf in = (ByteBuf) message;
        context.counters().received.add(in.readableBytes());
        ByteBuf before = pending;
        if (before != null) {
            pending = null;
            in = Unpooled.wrappedBuffer(before, in);
        }
        process(in);
    }

    @Override
    public void channelReadComplete(ChannelHandlerContext ctx) {
        steerReading();
        unasked = !ctx.channel().config().isAutoRead();
    }

    private int allowance() {
        CurrentExchange open = current;
        return open == null
                ? context.budget().starting.allowance()
                : open.body().allowance();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent && !inputClosed) {
            inputClosed = true;
            endOfInput();
        }
        ctx.fireUserEventTriggered(event);
    }

    private void endOfInput() {
        CurrentExchange open = current;
        if (phase == Phase.EXCHANGE && open != null) {
            if (!open.framing().ended()) {
                open.body().fail(RequestBodyException.Reason.INCOMPLETE);
            }
            if (isLastRequest()) {
                open.endConnection();
            }
        } else if (phase != Phase.CLOSED && pending == null) {
            output().closeWhenSent();
        }
    }

    /** Processes received bytes, and takes ownership of the buffer. */
    private void process(ByteBuf in) {
        boolean kept = false;
        try {
            while (in.isReadable() && !kept) {
                switch (phase) {
                    case HEAD -> {
                        if (!parser.started()) {
                            deadline.awaitHead();
                        }
                        RequestHead head = parser.parse(in);
                        if (head != null) {
                            beginExchange(head);
                        }
                    }
                    case EXCHANGE -> {
                        CurrentExchange open = requireCurrent();
                        if (!open.framing().ended()) {
                            receiveBody(open, in);
                        } else if (in.readableBytes() > MAX_PENDING_BYTES) {
                            LOG.debug(
                                    "{} pipelines too many requests",
                                    netty().channel().remoteAddress());
                            abort();
                            in.skipBytes(in.readableBytes());
                        } else {
                            pending = in;
                            kept = true;
                        }
                    }
                    case DRAIN -> drainBody(in);
                    case LINGER, CLOSED -> in.skipBytes(in.readableBytes());
                }
            }
        } catch (HttpFaultException e) {
            fault(e.fault());
        } finally {
            if (!kept) {
                in.release();
            }
        }
        dispatch();
        if (inputClosed && phase == Phase.HEAD) {
            output().closeWhenSent(); // no more requests, but the start of one perhaps
        }
        steerReading();
    }

    /** Enables reading exactly when there is room for more input. */
    private void steerReading() {
        if (inputClosed) {
            return;
        }
        boolean read = switch (phase) {
            case HEAD -> netty().channel().isWritable();
            case EXCHANGE -> {
                CurrentExchange open = requireCurrent();
                yield open.framing().ended() ? pending == null : open.body().mayReceive();
            }
            case DRAIN, LINGER -> true;
            case CLOSED -> false;
        };
        unasked &= !read;
        var config = netty().channel().config();
        if (config.isAutoRead() != read) {
            config.setAutoRead(read);
        }
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        if (phase == Phase.HEAD && ctx.channel().isWritable()) {
            nextRequest();
        }
    }

    // A request

    private void beginExchange(RequestHead head) {
        ClientInfo client = peer == null ? ChannelClient.of(netty().channel()) : peer;
        peer = client;
        InboundBody body = new InboundBody(
                this, head.length(), head.expectContinue(), context.limits().body(), context.budget());
        CurrentExchange next = new CurrentExchange(
                new HttpExchange(this, head, client, body),
                head,
                !head.keepAlive() || draining || connections.retiring());
        current = next;
        phase = Phase.EXCHANGE;
        idleSinceNanos = BUSY;
        context.counters().requests.incrementAndGet();
        context.counters().started.increment();
        if (next.framing().ended()) {
            body.end(Headers.EMPTY);
        }
    }

    /** Starts the handler, after the body bytes that came with the head have been queued. */
    private void dispatch() {
        CurrentExchange next = current;
        if (next != null && next.takeDispatch()) {
            context.requests().start(netty().channel().eventLoop(), next.exchange());
        }
    }

    private CurrentExchange requireCurrent() {
        CurrentExchange open = current;
        if (open == null) {
            throw new IllegalStateException("no exchange is under way");
        }
        return open;
    }

    private void receiveBody(CurrentExchange open, ByteBuf in) {
        if (unasked && context.budget().exhausted()) {
            open.dropBody(in, RequestBodyException.Reason.OVERLOADED);
        } else {
            open.receiveBody(in, netty().alloc());
        }
    }

    @Override
    public void firstRead() {
        execute(() -> {
            CurrentExchange open = current;
            if (open != null && phase == Phase.EXCHANGE && open.isUntouched() && open.takeContinue()) {
                output().sendContinue();
            }
        });
    }

    @Override
    public void resume() {
        execute(this::steerReading);
    }

    // A response

    /**
     * Sends a part of the response.
     *
     * @param head null when it was sent before
     * @param last whether the response ends here
     * @param closeDelimited whether the body ends only with the connection
     */
    void send(
            HttpExchange sender,
            @Nullable EncodedHead head,
            List<OutboundPiece> pieces,
            boolean last,
            boolean closeDelimited) {
        CurrentExchange open = current;
        if (open == null || sender != open.exchange() || phase != Phase.EXCHANGE) {
            pieces.forEach(OutboundPiece::drop);
            return;
        }
        if (head != null) {
            open.answerBegins();
            if (head.isSuccess() && open.hasEmptyBody() && open.takeContinue()) {
                output().sendContinue(); // also when the handler had no use for a body that is empty
            }
            if (draining
                    || connections.retiring()
                    || head.wantsClose()
                    || closeDelimited
                    || !open.leavesRoomForNext(
                            context.limits().body().leftover().drainBytes())
                    || isLastRequest()) {
                open.endConnection();
            }
        }
        output().send(head, open.isLast(), sender.head().minorVersion(), pieces);
        if (last && sender.wireDone()) {
            exchangeOver(sender);
        }
    }

    private boolean isLastRequest() {
        return inputClosed && pending == null;
    }

    /** Handler and response are done. */
    void exchangeOver(HttpExchange over) {
        CurrentExchange ended = current;
        if (ended == null || over != ended.exchange()) {
            return;
        }
        current = null;
        idleSinceNanos = System.nanoTime();
        context.counters().requests.decrementAndGet();
        if (phase == Phase.CLOSED) {
            connections.remove(this); // not before its handler is done, so that a shutdown waits for both
            return;
        }
        if (ended.isLast() || draining) {
            closeAfterResponse();
        } else if (!ended.framing().ended()) {
            phase = Phase.DRAIN;
            leftover.begin(ended.framing());
            deadline.awaitLeftover();
            steerReading();
        } else {
            nextRequest();
        }
    }

    private void drainBody(ByteBuf in) throws HttpFaultException {
        leftover.discard(in);
        if (leftover.ended()) {
            phase = Phase.HEAD;
            deadline.awaitRequest();
        } else if (leftover.discardedBytes()
                > context.limits().body().leftover().drainBytes()) {
            closeAfterResponse();
        }
    }

    private void nextRequest() {
        phase = Phase.HEAD;
        if (isLastRequest()) {
            output().closeWhenSent();
            return;
        }
        if (parser.started()) {
            deadline.awaitHead();
        } else {
            deadline.awaitRequest();
        }
        ByteBuf next = pending;
        if (next != null && netty().channel().isWritable()) {
            pending = null;
            process(next);
        } else {
            steerReading();
        }
    }

    // Ends

    /** Sends an error in place of the handler, because there is no valid request. */
    private void fault(HttpFault fault) {
        context.counters().faults.increment();
        if (phase == Phase.HEAD) {
            parser.explain(netty().channel().remoteAddress());
            HttpErrorRenderer.Answer answer = context.errors().render(fault);
            output().sendLast(answer.head(), answer.body());
        }
        closeAfterResponse(); // a fault in a discarded body comes after the response
    }

    /**
     * Closes once all is sent: ends the sending side first and reads on for a while, until the client has closed too. A socket
     * that is closed with unread bytes, or that gets some later, resets the connection, and the reset can overtake the answer.
     */
    private void closeAfterResponse() {
        phase = Phase.LINGER;
        dropPending();
        if (inputClosed) {
            output().closeWhenSent();
        } else {
            output().shutdownWhenSent(() -> deadline.awaitClose(draining));
            steerReading();
        }
    }

    /**
     * Enforces the time limits. It is called a few times within the shortest of them.
     *
     * @param mayCut whether one more slow client may be disconnected; it is asked only for slow ones
     */
    void checkTime(long nowNanos, BooleanSupplier mayCut) {
        CurrentExchange open = current;
        if (open != null) {
            open.body().checkTime(nowNanos, mayCut);
        } else if (output().isSending()) {
            idleSinceNanos = nowNanos;
        }
        boolean holdsDocument = open != null && open.exchange().holdsDocument();
        if (output().tooSlow(nowNanos) && output().hasStalled() && (holdsDocument || mayCut.getAsBoolean())) {
            context.counters().timeouts.increment();
            LOG.debug(
                    "{} reads its answer too slowly for the memory that it holds",
                    netty().channel().remoteAddress());
            abort();
            return;
        }
        boolean untimed = phase == Phase.EXCHANGE || phase == Phase.CLOSED || output().isSending();
        if (!untimed && deadline.isMissed(nowNanos)) {
            deadlineMissed();
        }
    }

    private void deadlineMissed() {
        if (phase == Phase.HEAD && parser.started()) {
            context.counters().timeouts.increment();
            fault(HttpFault.TIMEOUT);
        } else if (phase == Phase.DRAIN) {
            closeAfterResponse();
        } else {
            netty().close();
        }
    }
}
