package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of subjects, which may be short or empty without being the last.
 *
 * @param next the start of the next page; empty on the last
 */
public record UsageTotalsReply(List<SubjectTotals> subjects, ByteBuffer next) implements Reply {
    /** A subject's totals at each hour of the query. */
    public record SubjectTotals(UsageSubject subject, List<UsageTotals> totals) {}
}
