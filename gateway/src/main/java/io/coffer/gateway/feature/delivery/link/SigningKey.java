package io.coffer.gateway.feature.delivery.link;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * A bucket's key with which an application signs links by itself. The recipe is in {@code docs/use/delivery.md}.
 *
 * @param secret as the application was given it
 * @param maker the ARN of who made it
 * @param managedKeys see {@link Pass#managedKeys}
 */
public record SigningKey(String id, String secret, long createdMillis, String maker, boolean managedKeys) {
    private static final String HMAC = "HmacSHA256";
    private static final int SIGNATURE_BYTES = 16;

    /**
     * The signature of a token.
     *
     * @param terms the token up to its last hyphen, without that
     * @param path the key or the prefix that it covers, not encoded
     */
    public String sign(String terms, String path) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(secret.getBytes(StandardCharsets.UTF_8), HMAC));
            return HexFormat.of()
                    .formatHex(mac.doFinal((terms + '\n' + path).getBytes(StandardCharsets.UTF_8)), 0, SIGNATURE_BYTES);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + HMAC, e);
        }
    }

    @Override
    public String toString() {
        return "signing key " + id;
    }
}
