package io.coffer.metaserver.join;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.WallClock;
import io.coffer.common.trust.ClientTrust;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * The cluster's certificate authority, sealed with the cluster's key, as the system group keeps it. Only metaservers have a use for
 * it: whoever serves documents to other nodes must not give them this one. Thread-safe.
 */
public final class AuthorityDocument {

    /** The former authority is sealed for the same owner. */
    static final String SEALED_OF = "document:" + ValueNames.AUTHORITY;

    private static final Duration TIMEOUT = Duration.ofSeconds(15);

    private final MetadataClient metadata;
    private final Sealer sealer;
    private final WallClock clock;
    private final SecureRandom random;

    public AuthorityDocument(MetadataClient metadata, LiveClusterKey key, WallClock clock, SecureRandom random) {
        this.metadata = metadata;
        this.sealer = key.sealer(random);
        this.clock = clock;
        this.random = random;
    }

    /** The authority; fails like every query, and with NO_SUCH_DOCUMENT before it was stored. */
    CompletableFuture<CertificateAuthority> read() {
        return metadata.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(ValueNames.AUTHORITY))
                .thenApply(document -> open(document.value()));
    }

    private CertificateAuthority open(ByteBuffer sealed) {
        return open(sealed, sealer, random);
    }

    /**
     * The authority in a document's value.
     *
     * @throws IllegalStateException if it is damaged or was sealed with another key; in words for an operator
     */
    public static CertificateAuthority open(ByteBuffer sealed, ClusterKey key, SecureRandom random) {
        return open(sealed, key.sealer(random), random);
    }

    private static CertificateAuthority open(ByteBuffer sealed, Sealer sealer, SecureRandom random) {
        try {
            return CertificateAuthority.decode(sealer.open(SEALED_OF, sealed), random);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException(
                    "the stored certificate authority is damaged, or was sealed with another cluster key", e);
        }
    }

    /**
     * Stores the next authority. The present one goes on signing for clients as the former authority, unless there is one already. Repeating it changes nothing.
     *
     * @param newest seals both
     * @throws RefusedException STALE_EPOCH after a concurrent change
     */
    public void replace(CertificateAuthority next, Sealer newest)
            throws MetadataUnavailableException, RefusedException {
        TimedCalls<MetadataUnavailableException> calls = TimedCalls.of(metadata, clock, random, TIMEOUT);
        NamedValue.Stored<ByteBuffer> stored =
                NamedValue.ofBytes(calls, ValueNames.AUTHORITY).read();
        CertificateAuthority present = open(stored.value());
        // The next certificate was public, so an intruder may have stored it with another key, but not under the newest
        // version.
        if (present.certificate().equals(next.certificate()) && opens(newest, stored.value())) {
            return;
        }
        // Writing an existing one again defeats a concurrent switch, which would leave none.
        ByteBuffer former = NamedValue.ofBytes(calls, ValueNames.FORMER_AUTHORITY)
                .rewrite(known -> Stream.of(known, stored.value())
                        .filter(ByteBuffer::hasRemaining)
                        .map(this::open)
                        .filter(one -> !one.certificate().equals(next.certificate()))
                        .findFirst()
                        .map(one -> newest.seal(SEALED_OF, one.encode()))
                        .orElse(ByteBuffer.allocate(0)))
                .value();
        // An intruder may have stored a root of their own for the next authority, whose certificate was public.
        ClientTrust.stored(calls)
                .rewrite(trust -> new ClientTrust(
                        Stream.concat(
                                        trust.authorities().stream()
                                                .filter(one -> former.hasRemaining()
                                                        && one.certificate()
                                                                .equals(open(former)
                                                                        .certificate())),
                                        Stream.of(new ConstrainedAuthority(next.certificate(), List.of())))
                                .toList(),
                        trust.keepsCombined(),
                        false,
                        trust.keyPosition(),
                        trust.keyMillis()));
        if (!NamedValue.ofBytes(calls, ValueNames.AUTHORITY)
                .replace(stored.revision(), newest.seal(SEALED_OF, next.encode()))) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the certificate authority was changed meanwhile");
        }
    }

    private static boolean opens(Sealer sealer, ByteBuffer sealed) {
        try {
            var _ = sealer.open(SEALED_OF, sealed);
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** Stores the first authority. The same again changes nothing; another one is refused with STALE_EPOCH. */
    void store(CertificateAuthority authority, Duration timeout) throws MetadataUnavailableException, RefusedException {
        NamedValue<ByteBuffer, MetadataUnavailableException> value =
                NamedValue.ofBytes(TimedCalls.of(metadata, clock, random, timeout), ValueNames.AUTHORITY);
        if (!value.replace(0, sealer.seal(SEALED_OF, authority.encode()))
                && !open(value.read().value()).certificate().equals(authority.certificate())) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the cluster has another certificate authority");
        }
    }
}
