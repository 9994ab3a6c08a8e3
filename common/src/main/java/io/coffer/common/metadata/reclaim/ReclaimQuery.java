package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.QueryMessages;
import io.coffer.proto.metadata.ReclaimMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Queries about the reclaim queue, through which the bytes of removed versions and parts are given back. */
public sealed interface ReclaimQuery<R extends Reply> extends BucketGroupQuery<R> {
    /** Which of these extents nothing in the group references or is about to reclaim. */
    record FindUnreferenced(List<ExtentId> extents) implements ReclaimQuery<ExtentsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getFindUnreferencedBuilder().addAllExtents(Messages.map(extents, IdCodec::encode));
        }

        public static FindUnreferenced fromMessage(QueryMessages.FindUnreferenced m) {
            return new FindUnreferenced(Messages.map(m.getExtentsList(), IdCodec::extent));
        }
    }

    /** Extents on the reclaim queue that are due at a time of the queue's clock, oldest first. */
    record DueExtents(long fromMillis, long nowMillis, int limit) implements ReclaimQuery<ReclaimReply> {
        public DueExtents(long nowMillis, int limit) {
            this(0, nowMillis, limit);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getDueExtentsBuilder()
                    .setFromMillis(fromMillis)
                    .setNowMillis(nowMillis)
                    .setLimit(limit);
        }

        public static DueExtents fromMessage(QueryMessages.DueExtents m) {
            return new DueExtents(m.getFromMillis(), m.getNowMillis(), m.getLimit());
        }
    }

    /**
     * Searches the due extents that are kept for a backup for those in certain volumes, oldest first. A long queue is searched in parts.
     *
     * @param markMillis the backup's mark, from which extents are kept
     * @param fromMillis the due time at which the search goes on
     * @param onlyReplaced whether to find only extents that a restore can do without, because it finds later copies of their bytes
     */
    record FindKept(long markMillis, long fromMillis, List<VolumeId> volumes, boolean onlyReplaced, int limit)
            implements ReclaimQuery<KeptReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getFindKeptBuilder()
                    .setMarkMillis(markMillis)
                    .setFromMillis(fromMillis)
                    .addAllVolumes(Messages.map(volumes, VolumeId::value))
                    .setOnlyReplaced(onlyReplaced)
                    .setLimit(limit);
        }

        public static FindKept fromMessage(ReclaimMessages.FindKept m) {
            return new FindKept(
                    m.getMarkMillis(),
                    m.getFromMillis(),
                    Messages.map(m.getVolumesList(), VolumeId::new),
                    m.getOnlyReplaced(),
                    m.getLimit());
        }
    }

    /** Reads the queue's clock, and adds up the extents that came due between {@code fromMillis} and that time. A long stretch is answered in parts. */
    record MeasureQueue(long fromMillis) implements ReclaimQuery<QueueReply> {
        /** Reads only the clock. */
        public static final MeasureQueue CLOCK = new MeasureQueue(Long.MAX_VALUE);

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getMeasureQueueBuilder().setFromMillis(fromMillis);
        }

        public static MeasureQueue fromMessage(ReclaimMessages.MeasureQueue m) {
            return new MeasureQueue(m.getFromMillis());
        }
    }

    /** Finds the volumes among these that hold an extent of the group, referenced or queued. One query reads one page of the extents. */
    record FindUsedVolumes(List<VolumeId> volumes, @Nullable ExtentId after) implements ReclaimQuery<UsedVolumesReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            ReclaimMessages.FindUsedVolumes.Builder m =
                    envelope.getFindUsedVolumesBuilder().addAllVolumes(Messages.map(volumes, VolumeId::value));
            if (after != null) {
                m.setAfter(IdCodec.encode(after));
            }
        }

        public static FindUsedVolumes fromMessage(ReclaimMessages.FindUsedVolumes m) {
            return new FindUsedVolumes(
                    Messages.map(m.getVolumesList(), VolumeId::new),
                    m.hasAfter() ? IdCodec.extent(m.getAfter()) : null);
        }
    }

    /** Lists the extents of a volume whose deletion is postponed, in the order of their ids. */
    record ListPostponed(VolumeId volume, @Nullable ExtentId after, int limit) implements ReclaimQuery<ReclaimReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            ReclaimMessages.ListPostponed.Builder m =
                    envelope.getListPostponedBuilder().setVolume(volume.value()).setLimit(limit);
            if (after != null) {
                m.setAfter(IdCodec.encode(after));
            }
        }

        public static ListPostponed fromMessage(ReclaimMessages.ListPostponed m) {
            return new ListPostponed(
                    new VolumeId(m.getVolume()), m.hasAfter() ? IdCodec.extent(m.getAfter()) : null, m.getLimit());
        }
    }

    /** Summarises the waiting work. Its cost does not depend on the number of extents. */
    record GetReclaimBacklog() implements ReclaimQuery<ReclaimBacklog> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetReclaimBacklogBuilder();
        }
    }

    /** Lists the group's extents, referenced or not, in an inclusive range of ids. It needs cluster version 6. */
    record ListExtents(ExtentId first, ExtentId last, int limit) implements ReclaimQuery<ExtentsReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getListExtentsBuilder()
                    .setFirst(IdCodec.encode(first))
                    .setLast(IdCodec.encode(last))
                    .setLimit(limit);
        }

        public static ListExtents fromMessage(ReclaimMessages.ListExtents m) {
            return new ListExtents(IdCodec.extent(m.getFirst()), IdCodec.extent(m.getLast()), m.getLimit());
        }
    }
}
