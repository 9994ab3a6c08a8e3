package io.coffer.common.metadata.replica;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** Asks which entries of an adopted store a bucket has seen. At most {@link #MAX_PAGE}. */
public record FindSeen(BucketId bucket, List<SourceEntry> entries) implements BucketGroupQuery<FindSeen.Seen> {
    /** @param versions for each entry the sequence of its version, which may be deleted by now, or one of the constants */
    public record Seen(List<Long> versions) implements Reply {
        public static final long UNSEEN = 0;

        /** The entry seemed to be written back from here. Before cluster version 7, it may also have been replaced. */
        public static final long SKIPPED = -1;

        /** A client of this cluster had replaced the entry when it was found. */
        public static final long REPLACED = -2;

        public Seen {
            versions = List.copyOf(versions);
        }

        @Override
        public void writeTo(ReplyMessages.Reply.Builder envelope) {
            envelope.getSeenBuilder().addAllVersions(versions);
        }
    }

    public FindSeen {
        entries = List.copyOf(entries);
    }
}
