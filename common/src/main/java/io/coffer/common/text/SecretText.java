package io.coffer.common.text;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The one rule for secrets: the white space around a secret is not part of it. */
public final class SecretText {
    private SecretText() {}

    public static String strip(String given) {
        return SavedText.stripAllSpaces(given);
    }

    /** The secret in the content of a file. */
    public static String decode(byte[] content) throws IOException {
        return strip(SavedText.decode(ByteBuffer.wrap(content)));
    }
}
