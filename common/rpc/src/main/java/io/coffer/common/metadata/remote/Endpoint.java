package io.coffer.common.metadata.remote;

import io.coffer.common.concurrent.ControlThreads;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.time.Ticker;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.PingReply;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains at most one connection to a metaserver, and reconnects after a failure. It pings a silent connection that has calls
 * pending, because gRPC's keep-alive waits for at least ten seconds. Thread-safe.
 */
final class Endpoint {
    private static final Logger LOG = LoggerFactory.getLogger(Endpoint.class);

    private static final String NO_ANSWER = "it doesn't answer";

    private final String address;
    private final Connector connector;
    private final Ticker ticker;
    private final GroupTime time;
    private final ReentrantLock lock = new ReentrantLock();
    private final Reminder reminder = new Reminder(this::tick);

    private @Nullable Connection connection;
    private boolean closed;
    private int failures;

    /**
     * Whether the server timed out and has not answered since. A stopped process still accepts connections, and calls
     * to it would hang.
     */
    private boolean suspect;

    private long usableFromNanos;

    /** One period of use of a channel, which ends when the channel fails or the server stops answering. */
    static final class Connection {
        private final ManagedChannel channel;
        private final CallGroup calls;
        private final MetadataGrpc.MetadataStub stub;
        private final Ticker ticker;
        private final GroupTime time;

        // Under the connection's own lock.
        private @Nullable Exchange exchange;

        // Under the endpoint's lock.
        private int owed;
        private long heardNanos;
        private boolean pinging;

        private Connection(ManagedChannel channel, Ticker ticker, GroupTime time) {
            this.channel = channel;
            this.calls = new CallGroup(channel);
            this.stub = MetadataGrpc.newStub(calls);
            this.ticker = ticker;
            this.time = time;
        }

        /** The stream of commands and queries. */
        synchronized Exchange exchange() {
            Exchange open = exchange;
            if (open == null || !open.isOpen()) {
                open = new Exchange(ticker, time);
                stub.withExecutor(Runnable::run).exchange(open);
                exchange = open;
            }
            return open;
        }

        private synchronized @Nullable Exchange begun() {
            return exchange;
        }

        MetadataGrpc.MetadataStub stub() {
            return stub;
        }

        /** Returns the channel for calls to other services of the same server. */
        Channel channel() {
            return calls;
        }
    }

    /** @param time receives the group times that the responses report */
    Endpoint(String address, Connector connector, Ticker ticker, GroupTime time) {
        this.address = address;
        this.connector = connector;
        this.ticker = ticker;
        this.time = time;
        this.usableFromNanos = ticker.nanos();
    }

    String address() {
        return address;
    }

    /** Whether the server may be called now: it is not suspect, and its backoff has passed. */
    boolean isUsable() {
        lock.lock();
        try {
            return !closed && !suspect && usableFromNanos - ticker.nanos() <= 0;
        } finally {
            lock.unlock();
        }
    }

    /** Whether the last connection has failed, and nothing has arrived from the server since. */
    boolean hasFailed() {
        lock.lock();
        try {
            return failures > 0;
        } finally {
            lock.unlock();
        }
    }

    private static ManagedChannelBuilder<?> withFixedWindow(ManagedChannelBuilder<?> builder) {
        return builder instanceof NettyChannelBuilder netty
                ? netty.flowControlWindow(MetadataGrpcLimits.WINDOW_BYTES)
                : builder;
    }

    /** Returns the connection, and opens it if necessary. Null if this endpoint is closed or its address is invalid. */
    @Nullable
    Connection connect() {
        lock.lock();
        try {
            if (connection == null && !closed) {
                connection = open();
            }
            return connection;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable Connection open() {
        try {
            return new Connection(
                    withFixedWindow(connector.to(address))
                            .executor(ControlThreads.POOL)
                            .maxInboundMessageSize(MetadataGrpcLimits.ANSWER_BYTES + MetadataGrpcLimits.ENVELOPE_BYTES)
                            .disableRetry()
                            .build(),
                    ticker,
                    time);
        } catch (RuntimeException e) {
            // The cluster map may contain an invalid address, which must not stop the calls to other servers.
            LOG.warn("there is no connection to metaserver {}", address, e);
            usableFromNanos = ticker.nanos() + MetadataClientLimits.LONGEST_BACKOFF.toNanos();
            return null;
        }
    }

    /**
     * Counts a new pending call, and returns its connection. The caller must end the call with {@link #answered} or
     * {@link #failed}. Null if {@link #connect} returns null.
     */
    @Nullable
    Connection begin() {
        lock.lock();
        try {
            Connection open = connect();
            if (open != null && open.owed++ == 0) {
                open.heardNanos = ticker.nanos();
                reminder.within(MetadataClientLimits.TICK);
            }
            return open;
        } finally {
            lock.unlock();
        }
    }

    /** Ends a pending call that the server has answered, even with an error. */
    void answered(Connection from) {
        lock.lock();
        try {
            from.owed--;
            heard(from);
        } finally {
            lock.unlock();
        }
    }

    /** Records that a message has arrived, which proves that the server is alive. */
    void heard(Connection from) {
        lock.lock();
        try {
            from.heardNanos = ticker.nanos();
            if (from == connection) {
                failures = 0;
                suspect = false;
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends a pending call and drops its broken connection. The next call reconnects after a backoff. */
    void failed(Connection broken, String why) {
        lock.lock();
        try {
            broken.owed--;
            drop(broken, why);
        } finally {
            lock.unlock();
        }
    }

    /** Drops a broken connection for a caller that has no pending call on it. */
    void broken(Connection broken, String why) {
        lock.lock();
        try {
            drop(broken, why);
        } finally {
            lock.unlock();
        }
    }

    private void drop(Connection broken, String why) {
        if (broken != connection) {
            return;
        }
        connection = null;
        noteFailure(why);
        broken.channel.shutdownNow();
    }

    private void noteFailure(String why) {
        long backoff = Math.min(
                MetadataClientLimits.LONGEST_BACKOFF.toNanos(),
                MetadataClientLimits.FIRST_BACKOFF.toNanos() << Math.min(failures, Byte.SIZE));
        if (failures++ == 0) {
            LOG.info("metaserver {} can't be reached: {}", address, why);
        }
        usableFromNanos = ticker.nanos() + backoff;
    }

    /**
     * Sends the calls of a silent connection elsewhere, but keeps its channel for the next ping. A server that is
     * merely busy would otherwise also have to handle new handshakes from all its clients.
     */
    private void abandon(Connection silent) {
        suspect = true;
        connection = new Connection(silent.channel, ticker, time);
        noteFailure(NO_ANSWER);
        silent.calls.fail(NO_ANSWER);
    }

    /** Fails expired calls and pings a silent server. It repeats while calls are pending or the server is suspect. */
    private void tick() {
        Connection asked;
        Duration timeout;
        lock.lock();
        try {
            if (suspect || connection != null && connection.owed > 0) {
                reminder.within(MetadataClientLimits.TICK);
            }
            expire(connection);
            asked = suspect && usableFromNanos - ticker.nanos() <= 0 ? connect() : connection;
            if (asked == null || asked.pinging || !suspect && !isSilent(asked)) {
                return;
            }
            asked.pinging = true;
            timeout = suspect ? MetadataClientLimits.RECONNECT_TIMEOUT : MetadataClientLimits.PING_TIMEOUT;
        } finally {
            lock.unlock();
        }
        asked.stub
                .withDeadlineAfter(timeout.toNanos(), TimeUnit.NANOSECONDS)
                .ping(PingRequest.getDefaultInstance(), new Pong(asked));
    }

    private static void expire(@Nullable Connection open) {
        Exchange begun = open == null ? null : open.begun();
        if (begun != null) {
            begun.expire();
        }
    }

    private boolean isSilent(Connection owing) {
        return owing.owed > 0 && ticker.nanos() - owing.heardNanos >= MetadataClientLimits.SILENCE.toNanos();
    }

    private final class Pong implements StreamObserver<PingReply> {
        private final Connection pinged;
        private final long sentNanos = ticker.nanos();

        Pong(Connection pinged) {
            this.pinged = pinged;
        }

        @Override
        public void onNext(PingReply reply) {}

        @Override
        public void onCompleted() {
            lock.lock();
            try {
                pinged.pinging = false;
                heard(pinged);
            } finally {
                lock.unlock();
            }
        }

        @Override
        public void onError(Throwable why) {
            lock.lock();
            try {
                pinged.pinging = false;
                if (!suspect && pinged.heardNanos - sentNanos > 0) {
                    // Other answers have come meanwhile, so the server or this process is merely busy.
                    return;
                }
                if (pinged == connection && !suspect) {
                    abandon(pinged);
                } else {
                    drop(pinged, NO_ANSWER);
                }
                reminder.within(MetadataClientLimits.TICK);
            } finally {
                lock.unlock();
            }
        }
    }

    void close() {
        lock.lock();
        try {
            closed = true;
            reminder.close();
            Connection open = connection;
            connection = null;
            if (open != null) {
                open.channel.shutdownNow();
            }
        } finally {
            lock.unlock();
        }
    }
}
