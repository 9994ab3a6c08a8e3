package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of current objects.
 *
 * @param entries objects and common prefixes in one ascending order
 * @param last the last key or prefix returned, to continue after; empty when nothing was
 * @param resume the position at which to continue if the listing stopped early because it had skipped many deleted
 *     rows. The same query with this position returns any further entries. Empty if the page is complete
 */
public record ObjectsPage(List<Entry<ObjectVersion>> entries, boolean truncated, String last, ByteBuffer resume)
        implements Reply {
    public ObjectsPage {
        entries = List.copyOf(entries);
        resume = resume.asReadOnlyBuffer();
    }

    /** A whole page. */
    public ObjectsPage(List<Entry<ObjectVersion>> entries, boolean truncated, String last) {
        this(entries, truncated, last, Query.BEGIN);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getObjectsPageBuilder()
                .addAllEntries(Messages.map(entries, ObjectVersion::entryToMessage))
                .setTruncated(truncated)
                .setLast(last)
                .setResume(Messages.wrap(resume));
    }

    public static ObjectsPage fromMessage(ReplyMessages.ObjectsPage m) {
        return new ObjectsPage(
                Messages.map(m.getEntriesList(), ObjectVersion::entryFromMessage),
                m.getTruncated(),
                m.getLast(),
                m.getResume().asReadOnlyByteBuffer());
    }
}
