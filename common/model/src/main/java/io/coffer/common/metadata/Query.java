package io.coffer.common.metadata;

import io.coffer.common.codec.EnvelopeField;
import io.coffer.proto.metadata.QueryMessages;
import java.nio.ByteBuffer;

/** A read of one group's state. Each query is a record in the package of its subject. */
public sealed interface Query<R extends Reply> permits SystemGroupQuery, BucketGroupQuery {
    /** The most entries a page may have. */
    int MAX_PAGE = 1000;

    /** Begins a listing that may be answered in several steps. */
    ByteBuffer BEGIN = ByteBuffer.allocate(0).asReadOnlyBuffer();

    /** Sets the field of the envelope that stands for this query. Override it only to write the codec by hand. */
    default void writeTo(QueryMessages.Query.Builder envelope) {
        EnvelopeField.of(getClass(), envelope.getDefaultInstanceForType()).write(this, envelope);
    }
}
