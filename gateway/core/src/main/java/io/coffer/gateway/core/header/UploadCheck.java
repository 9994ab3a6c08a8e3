package io.coffer.gateway.core.header;

import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The header that turns CreateMultipartUpload into the question whether a write would be accepted now.
 *
 * @param inParts whether the bytes are further parts of an upload, which need room beside the object that they replace
 */
public record UploadCheck(long bytes, boolean inParts) {
    public static final String HEADER = "x-coffer-check";

    /** The header of the answer. Its number of bytes is at least the requested one, and would be accepted too. */
    public static final String ROOM_HEADER = "x-coffer-room";

    private static final Pattern FORM = Pattern.compile("(object|parts)=(\\d{1,18})");

    /** Null if the request has no such header. */
    public static @Nullable UploadCheck of(Headers headers) throws RequestException {
        String text = headers.first(HEADER);
        if (text == null) {
            return null;
        }
        Matcher parsed = FORM.matcher(text);
        if (!parsed.matches()) {
            throw RequestException.invalidArgument("The value must be object=BYTES or parts=BYTES.", HEADER, text);
        }
        return new UploadCheck(Long.parseLong(parsed.group(2)), parsed.group(1).equals("parts"));
    }

    public String toHeader() {
        return (inParts ? "parts=" : "object=") + bytes;
    }
}
