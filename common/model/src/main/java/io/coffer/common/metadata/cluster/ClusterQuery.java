package io.coffer.common.metadata.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;

/** Queries about the cluster as a whole: its id, its version, its join tokens and its named values. */
public sealed interface ClusterQuery<R extends Reply> extends SystemGroupQuery<R> {
    /** @param revisionOnly whether the reply may be a map without entries, which only carries the revision */
    record GetClusterMap(boolean revisionOnly) implements ClusterQuery<ClusterMapReply> {
        public GetClusterMap() {
            this(false);
        }
    }

    /**
     * Returns how often a member of a volume has missed writes; see {@link VolumeCommand.MemberCaughtUp}.
     * NO_SUCH_VOLUME.
     */
    record GetMemberMarks(VolumeId volume, int index) implements ClusterQuery<MarksReply> {}

    /**
     * Returns the cluster's id, its version and the versions that its nodes support. The id is null until the first
     * start has finished.
     */
    record GetClusterId() implements ClusterQuery<ClusterIdReply> {}

    record ListTokens() implements ClusterQuery<TokensReply> {}

    /** A named value of the cluster; NO_SUCH_DOCUMENT. */
    record GetDocument(String name) implements ClusterQuery<DocumentReply> {}

    /**
     * A page of the names with a prefix, without those of empty values. It needs cluster version 9.
     *
     * @param after the {@code next} of the page before; empty for the first
     */
    record ListDocuments(String prefix, String after) implements ClusterQuery<DocumentNames> {}
}
