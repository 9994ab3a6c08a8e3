package io.coffer.gateway.feature.health;

import java.time.Duration;
import java.time.Instant;

/**
 * A certificate with its expiry.
 *
 * @param node the name of the node that has it; empty if it belongs to the whole cluster or to a single-node deployment
 */
public record KnownCertificate(Kind kind, String name, String node, long expiresMillis) {
    /** The purpose of a certificate. */
    public enum Kind {
        TLS,
        DOMAIN,
        NODE,
        AUTHORITY
    }

    /** Whether a certificate needs renewal. */
    public enum State {
        VALID,
        EXPIRING,
        EXPIRED
    }

    /** A certificate of this process. */
    public KnownCertificate(Kind kind, String name, Instant expires) {
        this(kind, name, "", expires.toEpochMilli());
    }

    public State stateAt(long nowMillis) {
        Duration notice = Duration.ofDays(kind == Kind.AUTHORITY ? 180 : 14);
        long left = expiresMillis - nowMillis;
        return left <= 0 ? State.EXPIRED : left < notice.toMillis() ? State.EXPIRING : State.VALID;
    }
}
