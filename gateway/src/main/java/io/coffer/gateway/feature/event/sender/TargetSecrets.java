package io.coffer.gateway.feature.event.sender;

import io.coffer.gateway.core.outbound.Trust;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * The secret part of a target's definition. Members that do not apply are empty.
 *
 * @param password that of the user, or else a token
 * @param signingSecret the key of a webhook's signatures: {@code whsec_} and Base64
 * @param ca the certificates to trust, in PEM; empty for those of the Java runtime
 */
public record TargetSecrets(String url, String user, String password, String signingSecret, String ca) {
    private static final String SECRET_PREFIX = "whsec_";
    private static final int SECRET_BYTES = 32;
    private static final int MAX_CREDENTIAL_CHARS = 4096;

    /** Returns a checked definition, with a new signing secret for a webhook that has none. The exception is an {@link IllegalArgumentException}. */
    TargetSecrets checked(SecureRandom random) {
        TargetUrl parsed = TargetUrl.parse(url);
        String credentials = user + password;
        if (credentials.length() > MAX_CREDENTIAL_CHARS || credentials.chars().anyMatch(Character::isISOControl)) {
            throw new IllegalArgumentException("the user and the password must have at most " + MAX_CREDENTIAL_CHARS
                    + " characters, and no line breaks");
        }
        if (user.isEmpty()
                && !password.isEmpty()
                && parsed.kind() != TargetKind.WEBHOOK
                && parsed.kind() != TargetKind.NATS) {
            throw new IllegalArgumentException("this kind of target needs a user with its password");
        }
        if (!ca.isEmpty() && !parsed.secure()) {
            throw new IllegalArgumentException("certificates are given, but the URL does not select TLS");
        }
        trust();
        if (parsed.kind() != TargetKind.WEBHOOK) {
            if (!signingSecret.isEmpty()) {
                throw new IllegalArgumentException("only the messages of a webhook are signed");
            }
            return this;
        }
        if (!signingSecret.isEmpty()) {
            signingKey();
            return this;
        }
        byte[] key = new byte[SECRET_BYTES];
        random.nextBytes(key);
        return new TargetSecrets(
                url, user, password, SECRET_PREFIX + Base64.getEncoder().encodeToString(key), ca);
    }

    byte[] signingKey() {
        if (!signingSecret.matches(SECRET_PREFIX + "([A-Za-z0-9+/]{4}){8,21}([A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?")) {
            throw new IllegalArgumentException("the signing secret must be whsec_ and 24 to 64 bytes in Base64");
        }
        return Base64.getDecoder().decode(signingSecret.substring(SECRET_PREFIX.length()));
    }

    Trust trust() {
        return Trust.ofGiven(ca);
    }

    @Override
    public String toString() {
        return "TargetSecrets[hidden]";
    }
}
