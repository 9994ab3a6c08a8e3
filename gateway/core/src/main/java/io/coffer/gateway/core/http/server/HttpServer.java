package io.coffer.gateway.core.http.server;

import io.coffer.common.concurrent.Reminder;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.net.EventLoops;
import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.tls.ServerTls;
import io.coffer.gateway.core.tls.TlsSource;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.ImmediateEventExecutor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An HTTP/1.1 server on one port or several, which share its limits. Thread-safe; starts in its constructor and is closed once. */
public final class HttpServer implements AutoCloseable, Measured {
    private static final Logger LOG = LoggerFactory.getLogger(HttpServer.class);

    /** Past the upper mark of answers that wait, no further request is taken from that connection. */
    private static final WriteBufferWaterMark WATER_MARK = new WriteBufferWaterMark(32 * 1024, 64 * 1024);

    private static final int PAGE_BYTES = 8192;

    /** Chunks of 2 MiB: 16 reads of the largest size. */
    private static final int MAX_ORDER = 8;

    private static final int SMALL_CACHE = 256;
    private static final int NORMAL_CACHE = 64;

    /** Connections too many that are told so at a time; those past it are just closed. */
    private static final int MAX_REFUSED = 256;

    private static final Duration MAX_TICK = Duration.ofMillis(500);
    private static final Duration MIN_TICK = Duration.ofMillis(10);

    /** Bytes in the network's buffers beyond which memory is short: what waits of request bodies, and as much again. */
    private static final int BODIES_PER_NETWORK_BYTES = 2;

    /** Beyond all but such a part of the connections there are too few for others, too. */
    private static final int CONNECTIONS_PER_FREE = 8;

    /** Slow clients that are cut at a time, so that no more are than there has to be. */
    private static final int CUTS_PER_TICK = 8;

    /** After the deadline of a shutdown, how long handlers get to notice that their connections are gone. */
    private static final Duration LAST_CALL = Duration.ofSeconds(2);

    private final ServerContext context;
    private final ConnectionSet connections = new ConnectionSet();
    private final PooledByteBufAllocator allocator;

    /** Connections too many that are being told so. */
    private final ChannelGroup refused = new DefaultChannelGroup(ImmediateEventExecutor.INSTANCE);

    private final List<ListeningPorts.Listener> listening = new ArrayList<>();
    private final List<Port> ports = new ArrayList<>();
    private final Reminder checking;
    private final Duration tick;
    private final @Nullable ServerTls tls;
    private final Predicate<InetAddress> proxies;
    private final BooleanSupplier shortOfMemory;

    /**
     * @param name the server's name in the log
     * @param ports at least one
     * @param tls the certificates of the secure ports; empty if there are none
     * @param proxies the addresses of load balancers, which say by the PROXY protocol whose connections they are
     * @param shortOfMemory whether the handlers lack memory that slow clients hold
     */
    public record Settings(
            String name,
            List<Port> ports,
            Optional<? extends TlsSource> tls,
            HttpLimits limits,
            Predicate<InetAddress> proxies,
            BooleanSupplier shortOfMemory) {
        public Settings {
            ports = List.copyOf(ports);
            if (ports.isEmpty() || ports.stream().anyMatch(Port::secure) != tls.isPresent()) {
                throw new IllegalArgumentException(
                        "a server has a port, and certificates if one of its ports is secure");
            }
        }

        /** For one port, which is secure if there is a certificate. */
        public Settings(
                String name,
                InetSocketAddress address,
                Optional<? extends TlsSource> tls,
                HttpLimits limits,
                Predicate<InetAddress> proxies,
                BooleanSupplier shortOfMemory) {
            this(name, List.of(new Port(address, tls.isPresent())), tls, limits, proxies, shortOfMemory);
        }

        /** For clients that come by themselves, and handlers that share no memory. */
        public Settings(String name, InetSocketAddress address, Optional<? extends TlsSource> tls, HttpLimits limits) {
            this(name, address, tls, limits, _ -> false, () -> false);
        }
    }

    /**
     * Where a server listens.
     *
     * @param address port 0 takes a free one
     * @param secure whether it speaks HTTPS
     */
    public record Port(InetSocketAddress address, boolean secure) {}

    /**
     * A server for little traffic, on {@link EventLoops#ADMIN}.
     *
     * @throws IOException if the port can't be had, or the certificate is none
     */
    public HttpServer(Settings settings, ExchangeHandler handler, HttpErrorRenderer errors, InstantSource clock)
            throws IOException {
        this(settings, handler, errors, clock, EventLoops.ADMIN);
    }

    /**
     * A server on the given loops.
     *
     * @throws IOException if the port can't be had, or the certificate is none
     */
    public HttpServer(
            Settings settings, ExchangeHandler handler, HttpErrorRenderer errors, InstantSource clock, EventLoops loops)
            throws IOException {
        this(settings, handler, errors, clock, Thread::startVirtualThread, loops);
    }

    /** @param requests runs one request each on a thread that may block */
    HttpServer(
            Settings settings,
            ExchangeHandler handler,
            HttpErrorRenderer errors,
            InstantSource clock,
            Executor requests,
            EventLoops loops)
            throws IOException {
        this.context = new ServerContext(
                settings.limits(),
                handler,
                errors,
                new RequestStarts(requests),
                new HttpCounters(),
                new InboundBudget(settings.limits().body()),
                new DateHeader(clock),
                loops.threads());
        this.proxies = settings.proxies();
        this.tls = settings.tls().isPresent()
                ? new ServerTls(settings.name(), settings.tls().get(), clock)
                : null;
        this.shortOfMemory = settings.shortOfMemory();
        this.allocator = new PooledByteBufAllocator(
                true, 0, loops.threads(), PAGE_BYTES, MAX_ORDER, SMALL_CACHE, NORMAL_CACHE, false);
        this.tick = tick(settings.limits());
        this.checking = new Reminder(loops.group().next(), this::checkTimes);
        boolean bound = false;
        try {
            for (Port port : settings.ports()) {
                ListeningPorts.Listener listener = ListeningPorts.on(loops)
                        .open(port.address(), channel -> accepted(channel, port.secure() ? tls : null));
                listening.add(listener);
                ports.add(new Port(listener.address(), port.secure()));
            }
            bound = true;
        } finally {
            if (!bound) {
                stopListening();
                release();
            }
        }
        checking.within(tick);
        for (Port port : ports) {
            LOG.info(
                    "{} listens on {} ({}, {})",
                    settings.name(),
                    port.address(),
                    loops.transport().name(),
                    port.secure() ? "TLS" : "plain");
        }
        metrics().onScrape(this::measure);
    }

    private static Duration tick(HttpLimits limits) {
        Duration shortest = limits.idle();
        for (Duration limit : new Duration[] {
            limits.head().timeout(),
            limits.body().idle(),
            limits.body().rateGrace(),
            limits.body().leftover().drainTimeout(),
            limits.body().leftover().lingerTimeout(),
            limits.response().window()
        }) {
            shortest = limit.compareTo(shortest) < 0 ? limit : shortest;
        }
        Duration tick = shortest.dividedBy(4);
        return tick.compareTo(MAX_TICK) > 0 ? MAX_TICK : tick.compareTo(MIN_TICK) < 0 ? MIN_TICK : tick;
    }

    private void configure(Channel channel) {
        ChannelConfig config = channel.config();
        config.setOption(ChannelOption.TCP_NODELAY, true);
        config.setOption(ChannelOption.SO_KEEPALIVE, true);
        config.setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
        config.setAllocator(allocator);
        config.setWriteBufferWaterMark(WATER_MARK);
    }

    private void accepted(Channel channel, @Nullable ServerTls secure) {
        configure(channel);
        HttpCounters counters = context.counters();
        counters.accepted.increment();
        counters.connections.incrementAndGet();
        checking.within(tick);
        channel.closeFuture().addListener(_ -> counters.connections.decrementAndGet());
        if (counters.connections.get() - refused.size() > context.limits().maxConnections()
                && !connections.evictIdle()) {
            counters.refused.increment();
            refuse(channel, secure != null);
            return;
        }
        if (channel.remoteAddress() instanceof InetSocketAddress peer && proxies.test(peer.getAddress())) {
            ProxyHeader.expect(channel.pipeline());
        }
        if (secure != null) {
            channel.pipeline().addLast(secure.newHandler(channel));
        }
        channel.pipeline().addLast(new HttpConnection(context, connections));
    }

    /** Says so and closes; over TLS there is nothing that could be said as cheaply. */
    private void refuse(Channel channel, boolean secure) {
        if (secure || refused.size() >= MAX_REFUSED) {
            channel.close();
        } else {
            refused.add(channel);
            channel.pipeline().addLast(new RefusingHandler(context));
        }
    }

    /** Repeats while there are connections, and always with TLS, because the next connection must find a renewed certificate ready. */
    private void checkTimes() {
        if (tls != null || context.counters().connections.get() > 0) {
            checking.within(tick);
        }
        long now = System.nanoTime();
        if (tls != null) {
            tls.lookNowAndThen(now);
        }
        AtomicInteger cuts = new AtomicInteger(isShort() ? CUTS_PER_TICK : 0);
        connections.each(connection -> connection.checkTime(now, () -> cuts.getAndDecrement() > 0));
    }

    /** Whether slow clients hold what others need: buffers, memory of the network, or connections. */
    private boolean isShort() {
        HttpLimits limits = context.limits();
        int most = limits.maxConnections();
        return shortOfMemory.getAsBoolean()
                || context.counters().connections.get() > most - most / CONNECTIONS_PER_FREE
                || allocator.pinnedDirectMemory()
                        > BODIES_PER_NETWORK_BYTES * limits.body().bytesTotal();
    }

    /** Returns the address of the first port. */
    public InetSocketAddress address() {
        return ports.getFirst().address();
    }

    /** In the order of the settings, with the numbers that they have got. */
    public List<Port> ports() {
        return List.copyOf(ports);
    }

    /** When the certificate ends that new connections are shown; empty without TLS. */
    public Optional<Instant> certificateExpires() {
        return tls == null ? Optional.empty() : Optional.of(tls.expires());
    }

    /** The certificate that a client gets for a host name or an address; empty without TLS. */
    public Optional<X509Certificate> certificateFor(String host) {
        return tls == null ? Optional.empty() : tls.shownFor(host);
    }

    /** When the certificates for host names end, by their labels. */
    public Map<String, Instant> hostCertificatesExpire() {
        return tls == null ? Map.of() : tls.othersExpire();
    }

    /** Looks now whether there is a new certificate. */
    void lookAtCertificate() {
        if (tls != null) {
            tls.look();
        }
    }

    public HttpCounters counters() {
        return context.counters();
    }

    @Override
    public MetricSet metrics() {
        return context.counters().metrics();
    }

    private void measure(MetricSet now) {
        now.gauge("coffer.http.direct.bytes", "Memory outside the heap", allocator.metric()::usedDirectMemory);
        now.gauge(
                "coffer.http.certificate.expiry.seconds",
                "The certificate's expiry time, in seconds since 1970; NaN without TLS",
                () -> certificateExpires()
                        .map(end -> (double) end.getEpochSecond())
                        .orElse(Double.NaN));
        hostCertificatesExpire()
                .forEach((label, end) -> now.labelled("certificate", label)
                        .gauge(
                                "coffer.http.host.certificate.expiry.seconds",
                                "The expiry time of a certificate of tls.directory or of a site's domain, in seconds since 1970",
                                end::getEpochSecond));
    }

    /** Buffers in use; 0 once closed, unless one was lost. */
    long activeBuffers() {
        return allocator.metric().directArenas().stream()
                .mapToLong(PoolArenaMetric::numActiveAllocations)
                .sum();
    }

    /** Bytes of request bodies that wait for their handlers. */
    public long waitingBodyBytes() {
        return context.budget().held();
    }

    /**
     * Goes on serving, but has every connection end behind its next answer, so that clients find other servers before this one is
     * {@link #close closed} and connections that are idle at that moment are few.
     */
    public void retire() {
        connections.retire();
    }

    /**
     * Stops accepting, closes idle connections, and lets requests in flight finish.
     *
     * @param deadline after which connections are cut
     *
     * @return whether all requests finished
     */
    public boolean close(Duration deadline) {
        stopListening();
        refused.close().awaitUninterruptibly();
        connections.drain();
        boolean finished = false;
        try {
            finished = connections.awaitEmpty(deadline.toNanos());
            if (!finished) {
                LOG.warn(
                        "{} connections are cut", context.counters().connections.get());
                connections.each(HttpConnection::abort);
                connections.awaitEmpty(LAST_CALL.toNanos());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        release();
        return finished;
    }

    private synchronized void stopListening() {
        listening.forEach(ListeningPorts.Listener::release);
        listening.clear();
    }

    private void release() {
        checking.close();
        if (tls != null) {
            tls.close();
        }
    }

    @Override
    public void close() {
        close(Duration.ZERO);
    }
}
