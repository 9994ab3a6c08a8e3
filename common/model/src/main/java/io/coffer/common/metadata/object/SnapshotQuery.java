package io.coffer.common.metadata.object;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.QueryMessages;
import org.jspecify.annotations.Nullable;

/**
 * Lists the state of a bucket group at one moment, however long that takes. One member holds the snapshot, and loses it
 * when it restarts or when the snapshot is not used for some minutes.
 */
public sealed interface SnapshotQuery<R extends Reply> extends BucketGroupQuery<R> {
    Name snapshot();

    /** The follower that must answer a query; null for all queries that go to the leader. */
    static @Nullable NodeId followerOf(Query<?> query) {
        return query instanceof SnapshotQuery<?> held ? held.snapshot().follower() : null;
    }

    /**
     * @param id a random number
     * @param follower the member that holds the snapshot; null for the leader
     */
    record Name(long id, @Nullable NodeId follower) {
        QueryMessages.SnapshotName toMessage() {
            QueryMessages.SnapshotName.Builder m =
                    QueryMessages.SnapshotName.newBuilder().setId(id);
            return (follower == null ? m : m.setFollower(IdCodec.encode(follower))).build();
        }

        public static Name fromMessage(QueryMessages.SnapshotName m) {
            return new Name(m.getId(), m.hasFollower() ? IdCodec.node(m.getFollower()) : null);
        }
    }

    /**
     * Takes a snapshot with every command that was acknowledged before the call. STALE_EPOCH if the follower has become the leader, and
     * NO_SPACE if the member's disk is nearly full or it holds too many snapshots.
     */
    record TakeSnapshot(Name snapshot) implements SnapshotQuery<Reply.Done> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.setTakeSnapshot(snapshot.toMessage());
        }
    }

    /** A page of the snapshot. STALE_EPOCH if the snapshot is gone, and NO_SPACE if the member's disk is nearly full. */
    record ReadSnapshot(Name snapshot, ObjectQuery.ListVersions listing) implements SnapshotQuery<VersionsPage> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            QueryMessages.Query.Builder inner = QueryMessages.Query.newBuilder();
            listing.writeTo(inner);
            envelope.getReadSnapshotBuilder().setSnapshot(snapshot.toMessage()).setListing(inner.getListVersions());
        }

        public static ReadSnapshot fromMessage(QueryMessages.ReadSnapshot m) {
            return new ReadSnapshot(
                    Name.fromMessage(m.getSnapshot()), ObjectQuery.ListVersions.fromMessage(m.getListing()));
        }
    }

    /** Releases the snapshot, which need not exist. */
    record ReleaseSnapshot(Name snapshot) implements SnapshotQuery<Reply.Done> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.setReleaseSnapshot(snapshot.toMessage());
        }
    }
}
