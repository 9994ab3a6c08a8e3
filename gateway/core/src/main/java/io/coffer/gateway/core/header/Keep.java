package io.coffer.gateway.core.header;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The header by which a write takes attributes from the object that it replaces. The store copies them, so the writer need not be allowed to read or
 * to set tags and ACLs.
 */
public enum Keep {
    /** The owner, the ACL, the tags and the encryption. */
    PROTECTION,
    /** Those, the content headers, the storage class and the user metadata. */
    ALL;

    public static final String HEADER = "x-coffer-keep";

    /** Null if the request has no such header. */
    public static @Nullable Keep of(Headers headers) throws RequestException {
        String text = headers.first(HEADER);
        return switch (text) {
            case null -> null;
            case "protection" -> PROTECTION;
            case "all" -> ALL;
            default -> throw RequestException.invalidArgument("The value must be protection or all.", HEADER, text);
        };
    }

    public String toHeader() {
        return name().toLowerCase(Locale.ROOT);
    }
}
