package io.coffer.gateway.core.header;

import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.Headers;
import java.util.List;

/** {@code If-Match} and {@code If-None-Match} of writes and deletes, of which S3 takes less than HTTP has. */
public final class WriteConditions {
    public static final String IF_MATCH_SIZE = "x-amz-if-match-size";
    public static final String IF_MATCH_TIME = "x-amz-if-match-last-modified-time";

    private static final String IF_MATCH = "If-Match";
    private static final String IF_NONE_MATCH = "If-None-Match";

    private WriteConditions() {}

    /**
     * Parses the condition of a write: one entity tag in {@code If-Match}, or {@code *} in {@code If-None-Match}, not
     * both.
     */
    public static WriteCondition ofWrite(Headers headers) throws RequestException {
        String match = headers.first(IF_MATCH);
        String noneMatch = headers.first(IF_NONE_MATCH);
        if (match == null && noneMatch == null) {
            return WriteCondition.NONE;
        }
        if (match != null && noneMatch != null) {
            throw notImplemented(
                    IF_MATCH + "," + IF_NONE_MATCH, "Multiple conditional request headers present in the request");
        }
        if (match != null) {
            EntityTags tags = EntityTags.parse(match);
            if (tags.any()) {
                throw unacceptable(IF_MATCH);
            }
            return new WriteCondition(orImpossible(tags), List.of());
        }
        if (!EntityTags.parse(String.valueOf(noneMatch)).any()) {
            throw unacceptable(IF_NONE_MATCH);
        }
        return new WriteCondition(List.of(), List.of("*"));
    }

    /** Parses the condition of a delete: {@code If-Match} alone, where {@code *} means that the object must exist. */
    public static WriteCondition ofDelete(Headers headers) {
        String match = headers.first(IF_MATCH);
        return match == null ? WriteCondition.NONE : ofDelete(match);
    }

    /** Parses the condition of one object in a multi-object delete. */
    public static WriteCondition ofDelete(String etag) {
        return new WriteCondition(orImpossible(EntityTags.parse(etag)), List.of());
    }

    /** An empty list means no condition, so that a header without a usable tag becomes one that nothing has. */
    private static List<String> orImpossible(EntityTags tags) {
        List<String> values = tags.strongValues();
        return values.isEmpty() ? List.of("") : values;
    }

    /** The error for a client whose condition the state machine has found false. */
    public static RequestException failed(WriteCondition condition) {
        return failed(named(condition));
    }

    /** The same for a deletion, which names the first of its conditions. */
    public static RequestException failed(DeleteTarget target) {
        if (!target.condition().ifMatch().isEmpty()) {
            return failed(IF_MATCH);
        }
        return failed(target.ifMatchSize() < 0 ? IF_MATCH_TIME : IF_MATCH_SIZE);
    }

    /** The header that a condition came from. */
    public static String named(WriteCondition condition) {
        return condition.ifMatch().isEmpty() ? IF_NONE_MATCH : IF_MATCH;
    }

    public static RequestException failed(String condition) {
        return new RequestException(RequestError.PRECONDITION_FAILED).with("Condition", condition);
    }

    private static RequestException unacceptable(String header) {
        return notImplemented(header, "We don't accept the provided value of " + header + " header for this API");
    }

    private static RequestException notImplemented(String header, String message) {
        return new RequestException(RequestError.NOT_IMPLEMENTED)
                .with("Header", header)
                .with("additionalMessage", message);
    }
}
