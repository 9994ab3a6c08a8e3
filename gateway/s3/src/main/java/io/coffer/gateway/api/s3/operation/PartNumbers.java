package io.coffer.gateway.api.s3.operation;

import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.Numbers;
import java.util.Objects;

/** Part numbers as clients write them. */
public final class PartNumbers {
    public static final int MAX = 10_000;

    private static final String PARAMETER = "partNumber";

    private PartNumbers() {}

    /** The part that a read asks for; 0 when it asks for none. */
    public static int ofRead(Request request) throws RequestException {
        String text = request.query().first(PARAMETER);
        return text == null ? 0 : parse(text);
    }

    /** The number of the part that is uploaded. */
    public static int ofUpload(Request request) throws RequestException {
        return parse(Objects.requireNonNullElse(request.query().first(PARAMETER), ""));
    }

    private static int parse(String text) throws RequestException {
        return (int) Numbers.parse(text, 1, MAX)
                .orElseThrow(() -> RequestException.invalidArgument(
                        "Part number must be an integer between 1 and 10000, inclusive", PARAMETER, text));
    }
}
