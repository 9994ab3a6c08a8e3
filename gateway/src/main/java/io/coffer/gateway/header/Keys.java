package io.coffer.gateway.header;

import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import java.nio.charset.StandardCharsets;

/** What a key may be: any UTF-8 text of bounded length. */
public final class Keys {
    /** In bytes of UTF-8. */
    public static final int MAX_BYTES = 1024;

    private Keys() {}

    /** KeyTooLongError for a key that is. */
    public static void check(String key) throws RequestException {
        if (key.length() * 3 <= MAX_BYTES) {
            return;
        }
        int bytes = key.getBytes(StandardCharsets.UTF_8).length;
        if (bytes > MAX_BYTES) {
            throw new RequestException(RequestError.KEY_TOO_LONG)
                    .with("Size", Integer.toString(bytes))
                    .with("MaxSizeAllowed", Integer.toString(MAX_BYTES));
        }
    }

    /**
     * The same for the key of an object that is to be made, and InvalidURI for one that leads out of its bucket where keys are taken as paths,
     * as {@code a/../../b} does. Objects that have such a key already can be used like others.
     *
     * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-keys.html">S3: naming objects</a>
     */
    public static void checkNew(String key) throws RequestException {
        check(key);
        if (key.contains("..") && leadsOut(key)) {
            throw new RequestException(RequestError.INVALID_URI).with("Key", key);
        }
    }

    private static boolean leadsOut(String key) {
        int depth = 0;
        for (String segment : key.split("/", -1)) {
            switch (segment) {
                case "", "." -> {}
                case ".." -> depth--;
                default -> depth++;
            }
            if (depth < 0) {
                return true;
            }
        }
        return false;
    }
}
