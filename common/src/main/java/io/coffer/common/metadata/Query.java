package io.coffer.common.metadata;

import io.coffer.proto.metadata.QueryMessages;
import java.nio.ByteBuffer;

/** A read of one group's state. Each query is a record in the package of its subject. */
public sealed interface Query<R extends Reply> permits SystemGroupQuery, BucketGroupQuery {
    /** The most entries a page may have. */
    int MAX_PAGE = 1000;

    /** Begins a listing that may be answered in several steps. */
    ByteBuffer BEGIN = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** Sets the field of the envelope that stands for this query. */
    void writeTo(QueryMessages.Query.Builder envelope);
}
