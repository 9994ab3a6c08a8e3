package io.coffer.gateway.access.federation;

import io.coffer.common.checksum.ChecksumAlgorithm;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;

/**
 * A browser's request to an OpenID provider for an authorisation code. No member contains a space.
 *
 * @param provider its name in the configuration
 * @param redirectUri the console's address, as the browser sees it
 * @param verifier the secret of PKCE
 */
public record CodeRequest(String provider, String redirectUri, String state, String nonce, String verifier) {
    private static final int RANDOM_BYTES = 32;

    public static CodeRequest of(String provider, String redirectUri, SecureRandom random) {
        return new CodeRequest(provider, redirectUri, unguessable(random), unguessable(random), unguessable(random));
    }

    private static String unguessable(SecureRandom random) {
        byte[] bytes = new byte[RANDOM_BYTES];
        random.nextBytes(bytes);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    String challenge() {
        byte[] hash = ChecksumAlgorithm.SHA256.digest(verifier.getBytes(StandardCharsets.US_ASCII));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(hash);
    }

    @Override
    public String toString() {
        return "CodeRequest[" + provider + "]";
    }
}
