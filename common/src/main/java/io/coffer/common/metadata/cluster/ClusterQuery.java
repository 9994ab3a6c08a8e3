package io.coffer.common.metadata.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;

/** Queries about the cluster as a whole: its id, its version, its join tokens and its named values. */
public sealed interface ClusterQuery<R extends Reply> extends SystemGroupQuery<R> {
    /** @param revisionOnly whether the reply may be a map without entries, which only tells the revision */
    record GetClusterMap(boolean revisionOnly) implements ClusterQuery<ClusterMapReply> {
        public GetClusterMap() {
            this(false);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetClusterMapBuilder().setRevisionOnly(revisionOnly);
        }
    }

    /** How often writes have passed a member of a volume by; see {@link VolumeCommand.MemberCaughtUp}. NO_SUCH_VOLUME. */
    record GetMemberMarks(VolumeId volume, int index) implements ClusterQuery<MarksReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetMemberMarksBuilder().setVolume(volume.value()).setIndex(index);
        }

        public static GetMemberMarks fromMessage(QueryMessages.GetMemberMarks m) {
            return new GetMemberMarks(new VolumeId(m.getVolume()), m.getIndex());
        }
    }

    record ListTokens() implements ClusterQuery<TokensReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListTokensBuilder();
        }
    }

    /** A named value of the cluster; NO_SUCH_DOCUMENT. */
    record GetDocument(String name) implements ClusterQuery<DocumentReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetDocumentBuilder().setName(name);
        }

        public static GetDocument fromMessage(QueryMessages.GetDocument m) {
            return new GetDocument(m.getName());
        }
    }

    /** The cluster's name, null in the reply before the first start finished; its version, and which versions its nodes know. */
    record GetClusterId() implements ClusterQuery<ClusterIdReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetClusterIdBuilder();
        }
    }
}
