package io.coffer.common.metadata.tier;

import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.RunsReply;
import io.coffer.common.metadata.rewrite.ListRevisits;
import io.coffer.common.metadata.rewrite.RevisitsReply;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.RewriteMessages;
import io.coffer.proto.metadata.TierMessages;
import org.jspecify.annotations.Nullable;

/** The queries of transitions and restores. */
public sealed interface TierQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** A page of the keys whose bytes may not be stored where their storage classes require. */
    record ListMoves(ListRevisits page) implements TierQuery<RevisitsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.setListMoves(DerivedCodec.encode(page, RewriteMessages.ListRevisits.class));
        }
    }

    /**
     * A page of the keys whose new locks may not protect their bytes yet, because those may lie in a remote tier. The oldest lock comes first, and
     * its sequence is its time in microseconds.
     */
    record ListNewLocks(ListRevisits page) implements TierQuery<RevisitsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.setListNewLocks(DerivedCodec.encode(page, RewriteMessages.ListRevisits.class));
        }
    }

    /** A page of the restores whose bytes have yet to be fetched or prolonged. */
    record ListRestores(@Nullable VersionRestore after, int limit) implements TierQuery<RestoresReply> {}

    /** The restore of a version that is in progress or has not expired; none otherwise. */
    record GetRestore(BucketId bucket, String key, VersionId version, long nowMillis)
            implements TierQuery<RestoresReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetRestoreBuilder()
                    .setBucket(bucket.value())
                    .setKey(key)
                    .setVersion(version.sequence())
                    .setNowMillis(nowMillis);
        }

        public static GetRestore fromMessage(TierMessages.GetRestore m) {
            return new GetRestore(
                    new BucketId(m.getBucket()), m.getKey(), new VersionId(m.getVersion()), m.getNowMillis());
        }
    }

    /** @param tier the id of a class; 0 asks only for the waiting work */
    record GetTierUsage(long tier) implements TierQuery<TierUsage> {}

    /** The place from which the bytes of a remote extent are read: its restored copy, or else itself. */
    record GetCopy(ExtentSlice remote) implements TierQuery<RunsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetCopyBuilder().setRemote(remote.toMessage());
        }

        public static GetCopy fromMessage(TierMessages.GetCopy m) {
            return new GetCopy(ExtentSlice.fromMessage(m.getRemote()));
        }
    }

    /** A page of the extents that the group uses in a remote tier. */
    record ListTierExtents(VolumeId tier, @Nullable ExtentId after) implements TierQuery<TierExtents> {}
}
