package io.coffer.common.metadata.usage;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.UsageMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of subjects, which may be short or empty without being the last.
 *
 * @param next the start of the next page; empty on the last
 */
public record UsageTotalsReply(List<SubjectTotals> subjects, ByteBuffer next) implements Reply {
    /** A subject's totals at each hour of the query. */
    public record SubjectTotals(UsageSubject subject, List<UsageTotals> totals) {
        UsageMessages.SubjectTotals toMessage() {
            return UsageMessages.SubjectTotals.newBuilder()
                    .setSubject(subject.toMessage())
                    .addAllTotals(Messages.map(totals, UsageTotals::toMessage))
                    .build();
        }

        static SubjectTotals fromMessage(UsageMessages.SubjectTotals m) {
            return new SubjectTotals(
                    UsageSubject.fromMessage(m.getSubject()),
                    Messages.map(m.getTotalsList(), UsageTotals::fromMessage));
        }
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getUsageTotalsBuilder()
                .addAllSubjects(Messages.map(subjects, SubjectTotals::toMessage))
                .setNext(Messages.wrap(next));
    }

    public static UsageTotalsReply fromMessage(UsageMessages.UsageTotalsReply m) {
        return new UsageTotalsReply(
                Messages.map(m.getSubjectsList(), SubjectTotals::fromMessage),
                m.getNext().asReadOnlyByteBuffer());
    }
}
