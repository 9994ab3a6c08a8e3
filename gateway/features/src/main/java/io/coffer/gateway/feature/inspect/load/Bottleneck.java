package io.coffer.gateway.feature.inspect.load;

import java.util.Optional;

/**
 * The cause of requests that stay slow.
 *
 * @param subject as its kind says; otherwise empty
 */
public record Bottleneck(Kind kind, String subject) {
    /** The names are stored. */
    public enum Kind {
        /** The subject is the disk's id. */
        DISK,
        ALL_DISKS,
        /** The subject is the host whose network is slow. */
        LINK,
        /** The subject is the host on which other programs take the processors. */
        PROCESSORS,
        METADATA,
        REBUILD,
        TIER,
        /** The subject is the account whose requests a rate limit delays most; empty for anonymous ones. */
        LIMIT,
        /** The subject is the address of the client. */
        CLIENT
    }

    static Optional<Bottleneck> of(Kind kind, String subject) {
        return Optional.of(new Bottleneck(kind, subject));
    }
}
