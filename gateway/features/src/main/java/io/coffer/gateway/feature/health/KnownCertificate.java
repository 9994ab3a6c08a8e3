package io.coffer.gateway.feature.health;

import io.coffer.gateway.feature.acme.AcmeCertificate;
import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A certificate with its expiry.
 *
 * @param node the name of the node that has it; empty if it belongs to the whole cluster or to a single-node deployment
 * @param expiresMillis 0 if the first certificate from ACME has not arrived yet
 * @param acme the progress of its renewal; null unless it comes from ACME
 */
public record KnownCertificate(
        Kind kind,
        String name,
        String node,
        long expiresMillis,
        @Nullable AcmeCertificate acme) {
    /** The purpose of a certificate. */
    public enum Kind {
        TLS,
        DOMAIN,
        NODE,
        AUTHORITY,
        FORMER_AUTHORITY,
        ACME,
        INSTALLED
    }

    /** Whether a certificate needs renewal. */
    public enum State {
        VALID,
        EXPIRING,
        EXPIRED,
        /** The first order is under way. */
        PENDING,
        /** The last attempt to order it has failed. */
        FAILING
    }

    KnownCertificate(Kind kind, String name, String node, long expiresMillis) {
        this(kind, name, node, expiresMillis, null);
    }

    KnownCertificate(AcmeCertificate acme) {
        this(Kind.ACME, acme.name(), "", acme.expiresMillis(), acme);
    }

    /** A certificate of this process. */
    public KnownCertificate(Kind kind, String name, Instant expires) {
        this(kind, name, "", expires.toEpochMilli());
    }

    /** The cause of the last failed order; empty after a success. */
    public String lastError() {
        return acme == null ? "" : acme.error();
    }

    public State stateAt(long nowMillis) {
        State untilExpiry = lastError().isEmpty() ? State.VALID : State.FAILING;
        if (acme != null && acme.revision() == 0) {
            return untilExpiry == State.VALID ? State.PENDING : untilExpiry;
        }
        long left = expiresMillis - nowMillis;
        return left <= 0 ? State.EXPIRED : left < noticeMillis() ? State.EXPIRING : untilExpiry;
    }

    /** A certificate from ACME may live for hours only, so it is reported when half the time for its renewal is gone. */
    private long noticeMillis() {
        long notice = Duration.ofDays(kind == Kind.AUTHORITY ? 180 : 14).toMillis();
        return acme == null ? notice : Math.min(notice, (expiresMillis - acme.renewMillis()) / 2);
    }
}
