package io.coffer.common.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Reminder;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.config.HostPort;
import io.coffer.common.io.FileSystem;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.CertificatesGrpc;
import io.coffer.proto.rpc.JoinMessages.RenewRequest;
import io.coffer.proto.rpc.JoinMessages.RenewResponse;
import io.grpc.StatusRuntimeException;
import java.io.Closeable;
import java.io.IOException;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds this node's identity and renews it, each time with a new key. A renewal is due after two thirds of the
 * certificate's lifetime, less a random jitter so that nodes that joined together do not all renew at once. It is due
 * immediately if the certificate lacks a host at which other nodes now reach this node. A failed renewal is retried
 * until the certificate expires; after that, the node needs a join token or direct access to the authority.
 * Thread-safe; each check runs on its own thread.
 */
public final class CertificateRenewal implements Supplier<NodeIdentity>, Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CertificateRenewal.class);

    /** The number of renewal checks in a certificate's lifetime. The interval is at most {@link #LONGEST_PAUSE}. */
    private static final int CHECKS = 100;

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofMillis(200);

    /** The pause between renewal attempts while the certificate lacks one of this node's hosts. */
    private static final Duration URGENT_PAUSE = Duration.ofSeconds(5);

    /** The random jitter of a renewal is at most the certificate's lifetime divided by this number. */
    private static final int JITTER_PART = 20;

    private final FileSystem keys;
    private final Supplier<List<String>> hosts;
    private final Supplier<List<HostPort>> metaservers;
    private final WallClock clock;
    private final SecureRandom random;
    private final ClusterTls tls;

    private volatile Current current;

    private final Reminder reminder = new Reminder(this::beginCheck);

    // Guarded by the reminder, because the timer must not wait for a renewal.
    private @Nullable Thread checking;
    private boolean closed;

    /**
     * An identity, and when to renew it.
     *
     * @param urgent whether it doesn't name this node's hosts
     */
    private record Current(NodeIdentity identity, Instant due, boolean urgent) {}

    /**
     * @param keys where {@code identity} is kept
     * @param hosts names and addresses at which others reach this node
     * @param metaservers the known metaservers, which are asked in turn
     * @param clock the cluster's clock, if it is known
     */
    public CertificateRenewal(
            NodeIdentity identity,
            FileSystem keys,
            Supplier<List<String>> hosts,
            Supplier<List<HostPort>> metaservers,
            WallClock clock,
            SecureRandom random) {
        this.keys = keys;
        this.hosts = hosts;
        this.metaservers = metaservers;
        this.clock = clock;
        this.random = random;
        this.tls = new ClusterTls(this, node -> false, clock);
        this.current = isNamed(identity) ? current(identity) : new Current(identity, Instant.MIN, true);
    }

    private boolean isNamed(NodeIdentity identity) {
        try {
            return identity.names(hosts.get());
        } catch (CertificateException e) {
            return false;
        }
    }

    private Current current(NodeIdentity identity) {
        Duration life = identity.life();
        Duration early = life.dividedBy(3)
                .plusMillis(random.nextLong(life.dividedBy(JITTER_PART).toMillis() + 1));
        return new Current(identity, identity.expires().minus(early), false);
    }

    @Override
    public NodeIdentity get() {
        return current.identity();
    }

    /** The TLS of this identity, with the connections on which it is renewed. */
    public ClusterTls tls() {
        return tls;
    }

    /** When the next renewal is due. */
    public Instant due() {
        return current.due();
    }

    /** Starts the periodic check of whether a renewal is due. */
    public void start() {
        beginCheck();
    }

    private void beginCheck() {
        synchronized (reminder) {
            if (!closed) {
                checking = Threads.PLATFORM.unstarted("certificate-renewal", this::check);
                checking.start();
            }
        }
    }

    private void check() {
        try {
            renewIfDue();
        } catch (IOException | RuntimeException e) {
            LOG.error("could not renew the certificate of {}", get(), e);
        }
        reminder.within(pause());
    }

    private Duration pause() {
        Current now = current;
        long usual = Math.clamp(
                now.identity().life().dividedBy(CHECKS).toMillis(),
                SHORTEST_PAUSE.toMillis(),
                LONGEST_PAUSE.toMillis());
        return Duration.ofMillis(now.urgent() ? Math.min(usual, URGENT_PAUSE.toMillis()) : usual);
    }

    /** Whether the certificate has expired. */
    public boolean isExpired() {
        return !clock.now().isBefore(get().expires());
    }

    /**
     * Renews the identity directly with the authority if the certificate has expired or lacks one of this node's hosts.
     * A metaserver needs this, because it may be the first node to start; it has the authority in its own store.
     *
     * @throws IOException if the new identity cannot be issued or saved; the old identity stays in use
     */
    public synchronized void renewBy(CertificateAuthority authority, Duration life) throws IOException {
        Current old = current;
        // During a renewal of the authority, the stored one may not be this node's.
        if ((!isExpired() && !old.urgent())
                || !authority.certificate().equals(old.identity().authority())) {
            return;
        }
        KeyPair pair = CertificateAuthority.newKeys(random);
        try {
            X509Certificate issued =
                    authority.reissue(pair.getPublic(), old.identity(), hosts.get(), clock.now(), life);
            replace(NodeIdentity.of(pair.getPrivate(), List.of(issued), authority.certificate())
                    .trusting(old.identity().alsoTrusted()));
        } catch (CertificateException e) {
            throw new IOException("can't renew the certificate of " + old.identity() + ": " + e.getMessage(), e);
        }
    }

    /** The names and addresses that its certificate must have. */
    public List<String> hosts() {
        return hosts.get();
    }

    /** Changes the identity for a renewal of the cluster's authority. A regular renewal that is under way cannot undo that. */
    public synchronized void change(UnaryOperator<NodeIdentity> change) throws IOException {
        NodeIdentity next = change.apply(get());
        if (!next.equals(get())) {
            replace(next);
        }
    }

    /** Saves another identity of the same node, and starts to use it. */
    public synchronized void replace(NodeIdentity renewed) throws IOException {
        if (!renewed.self().equals(get().self())) {
            throw new IOException("the new certificate is of " + renewed.self());
        }
        renewed.save(keys);
        if (renewed.certificate().equals(get().certificate())) {
            current = new Current(renewed, current.due(), current.urgent());
        } else {
            current = current(renewed);
            LOG.info("renewed the certificate of {}", renewed);
        }
    }

    /**
     * Renews the identity if a renewal is due.
     *
     * @return whether it was renewed
     * @throws IOException if the new identity cannot be saved; the old identity stays in use
     */
    public boolean renewIfDue() throws IOException {
        Current old = current;
        if (clock.now().isBefore(old.due())) {
            return false;
        }
        if (isExpired()) {
            LOG.error("the certificate of {} has expired: this node must join again, with a token", old.identity());
            return false;
        }
        KeyPair pair = CertificateAuthority.newKeys(random);
        RenewRequest request = RenewRequest.newBuilder()
                .addAllHosts(hosts.get())
                .setCertificateRequest(ByteString.copyFrom(
                        CertificateRequest.make(pair, old.identity().node())))
                .build();
        for (HostPort metaserver : metaservers.get()) {
            try {
                NodeIdentity renewed = accept(ask(metaserver, request), pair, old.identity());
                change(own -> own.authority().equals(renewed.authority()) ? renewed.trusting(own.alsoTrusted()) : own);
                return true;
            } catch (StatusRuntimeException | CertificateException e) {
                LOG.warn("could not renew the certificate of {} at {}: {}", old.identity(), metaserver, e.getMessage());
            }
        }
        return false;
    }

    private RenewResponse ask(HostPort metaserver, RenewRequest request) {
        try (ShortChannel channel = ShortChannel.open(metaserver, tls.channel(Node.Role.METASERVER))) {
            return CertificatesGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(ShortChannel.DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                    .renew(request);
        }
    }

    private static NodeIdentity accept(RenewResponse response, KeyPair pair, NodeIdentity old)
            throws CertificateException {
        NodeIdentity renewed = IssuedChain.identity(pair.getPrivate(), response.getChainList(), old.authority());
        if (!renewed.self().equals(old.self())) {
            throw new CertificateException("the new certificate is of " + renewed.self());
        }
        return renewed;
    }

    @Override
    public void close() {
        synchronized (reminder) {
            closed = true;
            reminder.close();
            if (checking != null) {
                checking.interrupt();
            }
        }
    }
}
