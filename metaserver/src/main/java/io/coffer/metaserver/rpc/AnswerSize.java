package io.coffer.metaserver.rpc;

import com.google.protobuf.MessageLite;
import io.coffer.proto.metadata.QueryMessages.Query;
import io.coffer.proto.rpc.MetadataMessages.QueryRequest;

/** About how many bytes a call's answer will have, for as long as it isn't there. */
final class AnswerSize {
    /** An entry of a listing: a key, an ETag, times and sizes. */
    private static final int ENTRY_BYTES = 256;

    /** The content of an object that is small enough to be kept with its metadata, or what names the pieces of a large one. */
    private static final int OBJECT_BYTES = 16 << 10;

    private AnswerSize() {}

    static int estimate(MessageLite call) {
        return call instanceof QueryRequest request ? estimate(request.getQuery()) : 0;
    }

    private static int estimate(Query query) {
        return switch (query.getQueryCase()) {
            case LIST_OBJECTS -> entries(query.getListObjects().getLimit());
            case LIST_VERSIONS -> entries(query.getListVersions().getLimit());
            case READ_SNAPSHOT -> entries(query.getReadSnapshot().getListing().getLimit());
            case LIST_KEPT -> entries(query.getListKept().getLimit());
            case LIST_UPLOADS -> entries(query.getListUploads().getLimit());
            case LIST_PARTS -> entries(query.getListParts().getLimit());
            case LIST_OBJECT_PARTS -> entries(query.getListObjectParts().getLimit());
            case LIST_BUCKETS -> entries(query.getListBuckets().getLimit());
            case FIND_SEALS -> entries(query.getFindSeals().getLimit());
            case GET_OBJECT -> query.getGetObject().getWindow().getNone() ? 0 : OBJECT_BYTES;
            case READ_RUNS, READ_PART_RUNS -> OBJECT_BYTES;
            // Small, or rare.
            default -> 0;
        };
    }

    /** Whoever asks for more than there may be is refused later. */
    private static int entries(int limit) {
        return Math.clamp(limit, 0, 10_000) * ENTRY_BYTES;
    }
}
