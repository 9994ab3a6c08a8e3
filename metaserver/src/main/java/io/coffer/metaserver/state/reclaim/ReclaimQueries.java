package io.coffer.metaserver.state.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.reclaim.ExtentsReply;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.reclaim.ReclaimQuery.DueExtents;
import io.coffer.common.metadata.reclaim.ReclaimQuery.FindUnreferenced;
import io.coffer.common.metadata.reclaim.ReclaimReply;
import io.coffer.metaserver.state.Limits;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.store.Reader;
import java.util.ArrayList;
import java.util.List;

/** What background jobs ask. */
public final class ReclaimQueries {
    private ReclaimQueries() {}

    public static Reply answer(Reader reader, ReclaimQuery<?> query) throws RefusedException {
        return switch (query) {
            case ReclaimQuery.FindUnreferenced q -> unreferenced(reader, q);
            case ReclaimQuery.DueExtents q -> due(reader, q);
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

    static Reply due(Reader reader, DueExtents q) throws RefusedException {
        checkCount(q.limit());
        return new ReclaimReply(ReclaimQueue.extents(reader, q.nowMillis(), q.limit()));
    }

    private static void checkCount(int count) throws RefusedException {
        if (count < 0 || count > Limits.MAX_EXTENTS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, count + " extents");
        }
    }
}
