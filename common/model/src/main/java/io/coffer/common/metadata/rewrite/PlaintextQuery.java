package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The queries of the job that encrypts the objects of earlier releases. Send them only from cluster version 9 on. */
public sealed interface PlaintextQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** @param after null to begin with the first walk */
    record ListPlaintextWalks(@Nullable PlaintextWalk after, int limit) implements PlaintextQuery<PlaintextWalks> {}

    /** Walks in the order of {@link FindRuns}, and passes over the runs that are encrypted and not exposed. */
    record FindPlaintext(PartitionRef partition, String key, ByteBuffer position)
            implements PlaintextQuery<FoundPlaintext> {
        public FindPlaintext {
            position = position.asReadOnlyBuffer();
        }
    }

    record GetEncryptionProgress() implements PlaintextQuery<EncryptionProgress> {}

    record GetReencryptionProgress() implements PlaintextQuery<ReencryptionProgress> {}
}
