package io.coffer.metaserver.state.standin;

import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.standin.ListStandIns;
import io.coffer.common.metadata.standin.StandInsReply;
import io.coffer.metaserver.state.content.StandInQueue;
import io.coffer.metaserver.state.content.StandInTotals;
import io.coffer.metaserver.store.Reader;
import java.util.List;

/** Tells gateways which stand-ins wait to be coded. */
public final class StandInQueries {
    private StandInQueries() {}

    public static StandInsReply list(Reader reader, ListStandIns q) throws RefusedException {
        if (q.limit() < 0 || q.limit() > Query.MAX_PAGE) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "a page has 0 to " + Query.MAX_PAGE + " stand-ins, not " + q.limit());
        }
        StandInTotals totals = StandInQueue.totals(reader);
        return totals == null
                ? new StandInsReply(List.of(), 0, 0)
                : new StandInsReply(StandInQueue.list(reader, q.after(), q.limit()), totals.waiting(), totals.bytes());
    }
}
