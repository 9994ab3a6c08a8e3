package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.HttpDate;
import io.coffer.gateway.core.header.Numbers;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.http.Headers;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The conditions of a deletion. Amazon accepts those on size and time only in directory buckets; here they apply in every bucket. */
public final class DeleteConditions {
    private static final String SIZE = WriteConditions.IF_MATCH_SIZE;
    private static final String TIME = WriteConditions.IF_MATCH_TIME;
    private static final String BYPASS = "x-amz-bypass-governance-retention";
    private static final long NONE = -1;

    private DeleteConditions() {}

    /** The target of DeleteObject, with the conditions in its headers. */
    public static DeleteTarget target(String key, @Nullable VersionSelector version, Headers headers)
            throws RequestException {
        return new DeleteTarget(
                key,
                version,
                WriteConditions.ofDelete(headers),
                size(headers.first(SIZE)),
                time(headers.first(TIME)),
                bypasses(headers));
    }

    /** Whether a client asks to get round governance. Only who may do so may ask. */
    public static boolean bypasses(Headers headers) {
        String asked = headers.first(BYPASS);
        return asked != null && asked.equalsIgnoreCase("true");
    }

    /** The target for one object of DeleteObjects; a null argument means no condition. */
    public static DeleteTarget target(
            String key,
            @Nullable VersionSelector version,
            @Nullable String etag,
            @Nullable String size,
            @Nullable String time,
            boolean bypassing)
            throws RequestException {
        WriteCondition condition = etag == null ? WriteCondition.NONE : WriteConditions.ofDelete(etag);
        return new DeleteTarget(key, version, condition, size(size), time(time), bypassing);
    }

    private static long size(@Nullable String text) throws RequestException {
        if (text == null) {
            return NONE;
        }
        return Numbers.parse(text.strip(), 0, Long.MAX_VALUE)
                .orElseThrow(() -> RequestException.invalidArgument("The size must be a number of bytes", SIZE, text));
    }

    private static long time(@Nullable String text) throws RequestException {
        if (text == null) {
            return NONE;
        }
        OptionalLong seconds = HttpDate.parse(text);
        if (seconds.isEmpty() || seconds.getAsLong() < 0) {
            throw RequestException.invalidArgument("The time must be a date", TIME, text);
        }
        return seconds.getAsLong();
    }

    /** Where nothing can be locked there is nothing to bypass, and Amazon says so. */
    public static void refuseBypass(Headers headers, Bucket bucket) throws RequestException {
        if (headers.contains(BYPASS) && !bucket.settings().partition().lock().enabled()) {
            throw RequestException.invalidArgument(
                    BYPASS + " is only applicable to Object Lock enabled buckets.", BYPASS, null);
        }
    }
}
