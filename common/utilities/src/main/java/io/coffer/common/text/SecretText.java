package io.coffer.common.text;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** The one rule for secrets: the white space around a secret is not part of it. */
public final class SecretText {
    private SecretText() {}

    public static String strip(String given) {
        return SavedText.stripAllSpaces(given);
    }

    /**
     * The secrets to try against one that is stored elsewhere, or that an earlier release stored with its white space: the stripped one, and
     * then the given one if it differs.
     */
    public static List<String> candidates(String given) {
        String stripped = strip(given);
        return stripped.isEmpty() || stripped.equals(given) ? List.of(given) : List.of(stripped, given);
    }

    /** The secret in the content of a file. */
    public static String decode(byte[] content) throws IOException {
        return strip(SavedText.decode(ByteBuffer.wrap(content)));
    }
}
