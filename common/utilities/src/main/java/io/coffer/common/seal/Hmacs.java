package io.coffer.common.seal;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Computes HMACs. A key has at least one byte. */
public final class Hmacs {
    public static final String SHA_1 = "HmacSHA1";
    public static final String SHA_256 = "HmacSHA256";
    public static final String SHA_512 = "HmacSHA512";

    private Hmacs() {}

    public static byte[] sign(String algorithm, byte[] key, byte[] text) {
        return keyed(algorithm, key).doFinal(text);
    }

    /** Returns an initialised {@link Mac}, for a message in several parts or for several messages on one thread. */
    public static Mac keyed(String algorithm, byte[] key) {
        try {
            Mac mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key, algorithm));
            return mac;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every Java runtime has " + algorithm, e);
        }
    }
}
