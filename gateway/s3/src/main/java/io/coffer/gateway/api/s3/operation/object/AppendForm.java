package io.coffer.gateway.api.s3.operation.object;

import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.Numbers;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.store.object.AppendRules;
import org.jspecify.annotations.Nullable;

/**
 * The way in which a request asks for an append. The four dialects differ in how they name the offset and in their response headers.
 *
 * @param offset the size that the object must have, or {@link AppendRules#ANYWHERE}
 */
record AppendForm(Dialect dialect, long offset) {

    /** Amazon's header for the size that the object must have. */
    static final String OFFSET = "x-amz-write-offset-bytes";

    private static final String POSITION = "position";

    enum Dialect {
        /** {@code x-amz-write-offset-bytes: N}. */
        AMAZON,
        /** {@code ?append&position=N}. */
        CEPH,
        /** {@code Range: bytes=-1-}. */
        ECS,
        /** {@code ?append}, as Kontenum and Wasabi have it. */
        KONTENUM
    }

    /** The form of a PUT without a subresource; null if it writes a whole object. */
    static @Nullable AppendForm ofPut(Request request) throws RequestException {
        Headers headers = request.headers();
        if (request.method().equals("POST")) {
            PartialWrites.refuseAppend(headers);
        }
        boolean atTheEnd = PartialWrites.isAppend(headers, request.body().length());
        String offset = headers.first(OFFSET);
        if (offset != null) {
            return new AppendForm(Dialect.AMAZON, number(OFFSET, offset));
        }
        return atTheEnd ? new AppendForm(Dialect.ECS, AppendRules.ANYWHERE) : null;
    }

    /** The form of a {@code PUT ?append}. */
    static AppendForm ofSubresource(Request request) throws RequestException {
        AppendForm byHeaders = ofPut(request);
        String position = request.query().first(POSITION);
        if (position == null) {
            return byHeaders == null ? new AppendForm(Dialect.KONTENUM, AppendRules.ANYWHERE) : byHeaders;
        }
        if (request.headers().contains(OFFSET)) {
            throw RequestException.invalidArgument("Give a position or a write offset, not both.", POSITION, position);
        }
        return new AppendForm(Dialect.CEPH, number(POSITION, position));
    }

    private static long number(String name, String value) throws RequestException {
        return Numbers.parse(value, 0, Long.MAX_VALUE)
                .orElseThrow(() ->
                        RequestException.invalidArgument("The write offset must be a number of bytes", name, value));
    }

    /** The attributes of an object that this append creates. */
    ObjectAttributes onto(ObjectAttributes given) {
        return dialect == Dialect.CEPH ? AppendableObjects.marked(given) : given;
    }

    /** Only Amazon's dialect insists on the object's checksum algorithm. */
    AppendRules rules(Switches switches) {
        boolean onlyAppendable = dialect == Dialect.CEPH && AppendableObjects.areTheOnlyOnes(switches);
        return new AppendRules(offset, onlyAppendable, dialect == Dialect.AMAZON, this::wrongOffset);
    }

    /** The error for an object that has this size, and not the one that the request names. */
    private RequestException wrongOffset(long size) {
        return dialect == Dialect.CEPH
                ? new RequestException(RequestError.POSITION_NOT_EQUAL_TO_LENGTH)
                        .withHeader(AppendableObjects.NEXT_POSITION, Long.toString(size))
                : new RequestException(RequestError.INVALID_WRITE_OFFSET);
    }

    /** Adds what this dialect's clients read from the answer to an append whose bytes lie between the two offsets. */
    void answer(long start, long end, Headers.Builder response) {
        switch (dialect) {
            case CEPH -> response.add(AppendableObjects.NEXT_POSITION, Long.toString(end));
            case ECS -> response.add("x-emc-append-offset", Long.toString(start));
            case AMAZON, KONTENUM -> {}
        }
    }
}
