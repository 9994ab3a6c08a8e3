package io.coffer.gateway.access.auth;

import io.coffer.common.checksum.Digests;
import java.nio.charset.StandardCharsets;

/** SHA-256 of short texts. */
final class Sha256 {
    /** The hash of no bytes, in hexadecimal. */
    static final String OF_NOTHING = "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855";

    private Sha256() {}

    /** @param text whose characters are bytes, as on the wire */
    static byte[] of(String text) {
        return Digests.SHA_256.create().digest(text.getBytes(StandardCharsets.ISO_8859_1));
    }
}
