package io.coffer.common.metadata.rewrite;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.identity.CountReply;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.RewriteMessages;
import java.util.List;

/** The commands that conversions and packing send to bucket groups. Clients see none of their effects. */
public sealed interface RewriteCommand<R extends Reply> extends BucketGroupCommand<R> {
    /**
     * Moves runs by compare-and-set, and returns their number. A run that has changed stays as it is, and so does that of a locked version
     * without {@link RunReplacement#takesLocked}. It is refused with SOURCE_CHANGED if the
     * partition knows another policy change than the sender, and with EXTENT_TOO_OLD, NO_SUCH_VOLUME and SEAL_TOO_OLD as a commit is. After these refusals,
     * and if no run has moved, a new successor is not referenced and its writer may delete it.
     *
     * @param isNew whether the successors lie in one extent that was written for this command; otherwise they must be in use, and
     *     a run in an extent only follows the last run that has left the same bytes
     */
    record ReplaceRuns(PartitionRef partition, boolean isNew, List<RunReplacement> replacements)
            implements RewriteCommand<CountReply> {
        /** The most replacements of one command, because each names a key of up to a kilobyte. */
        public static final int MAX_REPLACEMENTS = 256;

        public ReplaceRuns {
            replacements = List.copyOf(replacements);
        }
    }

    /** Queues a key that a walk could not convert. */
    record QueueRevisit(BucketId bucket, String key) implements RewriteCommand<Reply.Done> {}

    /** Takes a key off the queue, unless it was queued again since it was listed. */
    record FinishRevisit(Revisit revisit) implements RewriteCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setFinishRevisit(DerivedCodec.encode(revisit, RewriteMessages.Revisit.class));
        }
    }
}
