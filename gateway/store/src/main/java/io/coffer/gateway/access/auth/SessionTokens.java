package io.coffer.gateway.access.auth;

import io.coffer.common.metadata.identity.Session;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.Base64;
import java.util.Optional;

/** Encrypts sessions into tokens and decrypts them. See {@code docs/internals/formats/identity.md}. Thread-safe. */
public final class SessionTokens {
    /** The longest token, in characters. It has to fit into a request's head beside everything else. */
    public static final int MAX_LENGTH = 8192;

    private final Sealer sealer;
    private final Sealer current;

    /** The purpose of a token. A token is never valid for another purpose, because the first kind is visible in links. */
    public enum Use {
        /** It goes with a signature by the session's secret. */
        SIGNED("session token"),
        /** Possession of the token alone authenticates. */
        BEARER("bearer token"),
        /** It is the cookie of a browser at the admin address. */
        BROWSER("browser session"),
        /** Possession of the token authenticates at Swift's address, and nowhere else. */
        SWIFT("swift token");

        private final String sealedFor;

        Use(String sealedFor) {
            this.sealedFor = sealedFor;
        }
    }

    public SessionTokens(SecretSealer sealer) {
        this.sealer = sealer.sealer();
        this.current = sealer.sealer().withoutFormerVersions();
    }

    public String seal(Session session, Use use) {
        ByteBuffer text = Base64.getUrlEncoder().withoutPadding().encode(sealer.seal(use.sealedFor, session.toBytes()));
        return StandardCharsets.US_ASCII.decode(text).toString();
    }

    /** Empty for what this cluster has not sealed for that use, or has sealed before the last renewal of its key. */
    public Optional<Session> open(String token, Use use) {
        return open(current, token, use);
    }

    /** Whether a renewal of the cluster key has ended a token. Its content proves nothing, because an intruder may have the former key. */
    public boolean isOutdated(String token, Use use) {
        return open(token, use).isEmpty() && open(sealer, token, use).isPresent();
    }

    /** The present cluster key. A token that has opened under another one must be opened again. */
    ClusterKey key() {
        return sealer.key();
    }

    private static Optional<Session> open(Sealer sealer, String token, Use use) {
        if (token.length() > MAX_LENGTH) {
            return Optional.empty();
        }
        try {
            return Optional.of(Session.fromBytes(sealer.open(
                    use.sealedFor, ByteBuffer.wrap(Base64.getUrlDecoder().decode(token)))));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
