package io.coffer.gateway.core.tls;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.handler.ssl.SniHandler;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.NetUtil;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides the certificates for new connections, and picks up renewed ones without a restart. An unusable certificate, such as one
 * whose key is still missing, is ignored until it becomes usable. Thread-safe.
 */
public final class ServerTls implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ServerTls.class);

    private static final Duration INTERVAL = Duration.ofSeconds(10);

    /** It includes the time for which the handshake waits behind those of a burst. */
    private static final Duration HANDSHAKE_TIMEOUT = Duration.ofSeconds(30);

    /** A client's first message has some two kilobytes. It is kept whole until the host name is found in it. */
    private static final int MAX_HELLO_BYTES = 32 * 1024;

    /** How long before a certificate's expiry the operator is warned. */
    private static final Duration WARNING = Duration.ofDays(14);

    private final String server;
    private final TlsSource source;
    private final InstantSource clock;
    private final AtomicLong lookedNanos = new AtomicLong(System.nanoTime());
    private final AtomicBoolean looking = new AtomicBoolean();

    private volatile CertificateSelector shown;
    private volatile long revision;

    // Guarded by this.

    /** Those that the last look has replaced, which a connection may just be taking. */
    private final List<SslContext> former = new ArrayList<>();

    /** The last problem that was logged for each subject. */
    private final Map<String, String> complaints = new HashMap<>();

    private final Set<String> failing = new HashSet<>();
    private boolean closed;

    /** @throws IOException if the first certificate can't be used */
    public ServerTls(String server, TlsSource source, InstantSource clock) throws IOException {
        this.server = server;
        this.source = source;
        this.clock = clock;
        this.revision = source.revision();
        CertificateSelector.Loaded first = CertificateSelector.Loaded.of(source.identity(), null);
        warnOfExpiry(server, first);
        this.shown = new CertificateSelector(first, others(Map.of()), clock.instant());
    }

    /** Returns the TLS handler for a new connection. */
    public ChannelHandler newHandler(Channel channel) {
        CertificateSelector now = shown;
        if (now.others().isEmpty()) {
            SslHandler handler = now.first().context().newHandler(channel.alloc());
            handler.setHandshakeTimeoutMillis(HANDSHAKE_TIMEOUT.toMillis());
            return handler;
        }
        String address = channel.localAddress() instanceof InetSocketAddress local
                ? local.getAddress().getHostAddress()
                : "";
        boolean fromThisHost = channel.remoteAddress() instanceof InetSocketAddress remote
                && (remote.getAddress().isLoopbackAddress()
                        || remote.getAddress().getHostAddress().equals(address));
        return new SniHandler(
                (@Nullable String host) -> (fromThisHost && isOwn(host)
                                ? shown.withoutInstalled(host, address)
                                : shown.of(host, address))
                        .context(),
                MAX_HELLO_BYTES,
                HANDSHAKE_TIMEOUT.toMillis());
    }

    private boolean isOwn(@Nullable String host) {
        return host == null || source.isOwnName(CertificateSelector.plain(host));
    }

    public Optional<X509Certificate> shownFor(String host) {
        try {
            return Optional.of(shown.of(host, NetUtil.isValidIpV4Address(host) ? host : "")
                    .identity()
                    .certificate());
        } catch (IOException e) {
            throw new IllegalStateException("a certificate that is in use can be read", e);
        }
    }

    /** When the first certificate ends. */
    public Instant expires() {
        return shown.first().expires();
    }

    /** When the others end, by their labels. */
    public Map<String, Instant> othersExpire() {
        Map<String, Instant> ends = new HashMap<>();
        shown.others().forEach((label, loaded) -> ends.put(label, loaded.expires()));
        return ends;
    }

    /** Looks for renewed certificates if the last look is a while ago or the source has news, on a thread that may block. */
    public void lookNowAndThen(long nowNanos) {
        boolean due = nowNanos - lookedNanos.get() >= INTERVAL.toNanos() || source.revision() != revision;
        if (due && !looking.getAndSet(true)) {
            lookedNanos.set(nowNanos);
            Thread.startVirtualThread(() -> {
                try {
                    look();
                } finally {
                    looking.set(false);
                }
            });
        }
    }

    public synchronized void look() {
        if (closed) {
            return;
        }
        revision = source.revision();
        releaseFormer();
        failing.clear();
        CertificateSelector before = shown;
        CertificateSelector.Loaded first = renew(server, source, null, before.first());
        shown = new CertificateSelector(
                first == null ? before.first() : first, others(before.others()), clock.instant());
        complaints.keySet().retainAll(failing);
        Set<SslContext> gone = before.contexts();
        gone.removeAll(shown.contexts());
        former.addAll(gone);
    }

    private synchronized Map<String, CertificateSelector.Loaded> others(
            Map<String, CertificateSelector.Loaded> before) {
        List<HostCertificate> listed;
        try {
            listed = source.others();
        } catch (IOException e) {
            if (isNews("", e)) {
                LOG.warn(
                        "{} keeps its current certificates for host names, because they cannot be listed: {}",
                        server,
                        e.getMessage());
            }
            return before;
        }
        Map<String, CertificateSelector.Loaded> found = new HashMap<>();
        for (HostCertificate other : listed) {
            String label = other.label();
            found.computeIfAbsent(
                    label, _ -> renew(server + " (" + label + ")", other.source(), other.onlyFor(), before.get(label)));
        }
        return found;
    }

    /** The certificate that the source has now, or the known one if that can't be used. */
    private CertificateSelector.@Nullable Loaded renew(
            String owner, TlsSource from, @Nullable String onlyFor, CertificateSelector.@Nullable Loaded known) {
        try {
            TlsIdentity found = from.identity();
            if (known != null && found.equals(known.identity())) {
                return known;
            }
            found.requireWhole();
            CertificateSelector.Loaded next = CertificateSelector.Loaded.of(found, onlyFor);
            LOG.info("{} has a new certificate, which expires on {}", owner, next.expires());
            warnOfExpiry(owner, next);
            return next;
        } catch (IOException | IllegalArgumentException e) {
            if (!isNews(owner, e)) {
                return known;
            }
            if (known == null) {
                LOG.warn("{} has no certificate that can be used: {}", owner, e.getMessage());
            } else {
                LOG.warn(
                        "{} keeps its certificate, which expires on {}: the new one can't be used: {}",
                        owner,
                        known.expires(),
                        e.getMessage());
            }
            return known;
        }
    }

    private boolean isNews(String about, Exception failure) {
        String problem = String.valueOf(failure.getMessage());
        failing.add(about);
        return !problem.equals(complaints.put(about, problem));
    }

    private void warnOfExpiry(String owner, CertificateSelector.Loaded certificate) {
        if (certificate.expires().isBefore(clock.instant().plus(WARNING))) {
            LOG.warn("the certificate of {} expires on {}", owner, certificate.expires());
        }
    }

    private void releaseFormer() {
        former.forEach(ReferenceCountUtil::release);
        former.clear();
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            former.addAll(shown.contexts());
            releaseFormer();
        }
    }
}
