package io.coffer.metaserver.state.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.reclaim.ExtentsReply;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.ReclaimQuery.DueExtents;
import io.coffer.common.metadata.reclaim.ReclaimQuery.FindUnreferenced;
import io.coffer.common.metadata.reclaim.ReclaimReply;
import io.coffer.common.metadata.reclaim.UsedVolumesReply;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Answers the queries of the background jobs that reclaim space. */
public final class ReclaimQueries {
    private ReclaimQueries() {}

    public static Reply answer(Reader reader, ReclaimQuery<?> query) throws RefusedException {
        return switch (query) {
            case ReclaimQuery.FindUnreferenced q -> unreferenced(reader, q);
            case ReclaimQuery.DueExtents q -> due(reader, q);
            case ReclaimQuery.ListExtents q -> extents(reader, q);
            case ReclaimQuery.GetReclaimBacklog _ -> ReclaimQueue.backlog(reader);
            case ReclaimQuery.ListPostponed q -> {
                checkCount(q.limit());
                yield new ReclaimReply(ReclaimQueue.postponed(reader, q.volume(), q.after(), q.limit()));
            }
            case ReclaimQuery.FindKept q -> {
                checkCount(q.limit());
                yield ReclaimQueue.findKept(reader, q, StateLimits.SCANNED_EXTENTS);
            }
            case ReclaimQuery.FindTrace q -> TraceSearch.page(reader, q, StateLimits.SCANNED_EXTENTS);
            case ReclaimQuery.MeasureQueue q ->
                ReclaimQueue.measure(reader, q.fromMillis(), StateLimits.SCANNED_EXTENTS);
            case ReclaimQuery.FindUsedVolumes q -> usedVolumes(reader, q, StateLimits.SCANNED_EXTENTS);
        };
    }

    static Reply unreferenced(Reader reader, FindUnreferenced q) throws RefusedException {
        checkCount(q.extents().size());
        List<ExtentId> unreferenced = new ArrayList<>();
        for (ExtentId id : q.extents()) {
            if (reader.get(ContentRows.EXTENTS, ContentRows.extent(id)) == null) {
                unreferenced.add(id);
            }
        }
        return new ExtentsReply(unreferenced);
    }

    private static Reply extents(Reader reader, ReclaimQuery.ListExtents q) throws RefusedException {
        checkCount(q.limit());
        if (q.first().compareTo(q.last()) > 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the range of extents ends before its start");
        }
        List<ExtentId> found = new ArrayList<>();
        try (Rows<StoredExtent> rows = reader.scan(
                ContentRows.EXTENTS, ContentRows.extent(q.first()), Keys.after(ContentRows.extent(q.last())))) {
            for (; rows.valid() && found.size() < q.limit(); rows.next()) {
                found.add(ContentRows.extentId(rows.key()));
            }
        }
        return new ExtentsReply(found);
    }

    static Reply due(Reader reader, DueExtents q) throws RefusedException {
        checkCount(q.limit());
        return new ReclaimReply(ReclaimQueue.extents(reader, q.fromMillis(), q.nowMillis(), q.limit()));
    }

    /** @param limit the most extents to read */
    static UsedVolumesReply usedVolumes(Reader reader, ReclaimQuery.FindUsedVolumes q, int limit) {
        Set<VolumeId> sought = new HashSet<>(q.volumes());
        List<VolumeId> used = new ArrayList<>();
        byte[] from = q.after() == null ? new byte[0] : Keys.after(ContentRows.extent(q.after()));
        try (Rows<StoredExtent> rows = reader.scan(ContentRows.EXTENTS, from, null)) {
            for (int count = 1; rows.valid() && !sought.isEmpty(); rows.next(), count++) {
                VolumeId volume = rows.value().volume();
                if (sought.remove(volume)) {
                    used.add(volume);
                }
                if (count == limit) {
                    return new UsedVolumesReply(used, ContentRows.extentId(rows.key()));
                }
            }
        }
        return new UsedVolumesReply(used, null);
    }

    private static void checkCount(int count) throws RefusedException {
        if (count < 0 || count > StateLimits.MAX_EXTENTS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, count + " extents");
        }
    }
}
