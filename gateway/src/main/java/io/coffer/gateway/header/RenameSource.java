package io.coffer.gateway.header;

import io.coffer.gateway.error.RequestException;
import org.jspecify.annotations.Nullable;

/** The value of {@code x-amz-rename-source}: percent-encoded {@code key}, or {@code /bucket/key}. */
public final class RenameSource {
    public static final String HEADER = "x-amz-rename-source";

    private RenameSource() {}

    /** The key that is to be renamed, in the bucket. */
    public static String parse(@Nullable String header, String bucket) throws RequestException {
        if (header == null || header.isEmpty()) {
            throw invalid("You must specify the source of the rename", "");
        }
        String decoded =
                UriEncoding.decode(header).orElseThrow(() -> invalid("Invalid rename source encoding", header));
        String key = decoded;
        if (header.startsWith("/")) {
            String prefix = "/" + bucket + "/";
            if (!decoded.startsWith(prefix)) {
                throw invalid("The source of a rename must be in the same bucket", header);
            }
            key = decoded.substring(prefix.length());
        }
        if (key.isEmpty()) {
            throw invalid("Invalid rename source object key", header);
        }
        Keys.check(key);
        return key;
    }

    private static RequestException invalid(String message, String value) {
        return RequestException.invalidArgument(message, HEADER, value);
    }
}
