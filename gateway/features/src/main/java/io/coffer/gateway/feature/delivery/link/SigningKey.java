package io.coffer.gateway.feature.delivery.link;

import io.coffer.common.seal.Hmacs;
import io.coffer.gateway.access.work.Issuers;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * A bucket's key with which an application signs links by itself. The recipe is in {@code docs/reference/delivery-and-websites.md}.
 *
 * @param secret as the application was given it
 * @param maker the text from {@link Issuers#record}
 * @param managedKeys see {@link Pass#managedKeys}
 */
public record SigningKey(String id, String secret, long createdMillis, String maker, boolean managedKeys) {
    private static final int SIGNATURE_BYTES = 16;

    /**
     * The signature of a token.
     *
     * @param terms the token up to its last hyphen, without that
     * @param path the key or the prefix that it covers, not encoded
     */
    public String sign(String terms, String path) {
        byte[] signature = Hmacs.sign(
                Hmacs.SHA_256,
                secret.getBytes(StandardCharsets.UTF_8),
                (terms + '\n' + path).getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(signature, 0, SIGNATURE_BYTES);
    }

    public Issuers.Stored issuer() {
        return new Issuers.Stored(maker, createdMillis);
    }

    @Override
    public String toString() {
        return "signing key " + id;
    }
}
