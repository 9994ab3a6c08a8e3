package io.coffer.metaserver.command;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Commits batches through a group's log. Thread-safe. */
@FunctionalInterface
public interface Proposer {
    /**
     * Commits a batch and applies it.
     *
     * @param batch an encoded {@code CommandBatch}, which its owner must not modify afterwards
     * @return an outcome per command; fails with {@link io.coffer.common.metadata.MetadataUnavailableException} if it is unknown
     *     whether the batch is or will be applied. Continuations run on the group's apply thread and must hand their work over at
     *     once.
     */
    CompletableFuture<List<Outcome>> propose(ByteBuffer batch);

    /** Returns the commands on which the rules have failed here, for inclusion in batches. */
    default Failures failures() {
        return Failures.UNKNOWN;
    }

    /** Returns the hash of the last entries' changes here, for inclusion in batches. */
    default ChangesHash changes() {
        return ChangesHash.NONE;
    }
}
