package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of versions and delete markers.
 *
 * @param resume as in {@link ObjectsPage}
 */
public record VersionsPage(List<Entry<ObjectVersion>> entries, boolean truncated, ByteBuffer resume) implements Reply {
    public VersionsPage {
        entries = List.copyOf(entries);
        resume = resume.asReadOnlyBuffer();
    }

    /** A whole page. */
    public VersionsPage(List<Entry<ObjectVersion>> entries, boolean truncated) {
        this(entries, truncated, Query.BEGIN);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getVersionsPageBuilder()
                .addAllEntries(Messages.map(entries, ObjectVersion::entryToMessage))
                .setTruncated(truncated)
                .setResume(Messages.wrap(resume));
    }

    public static VersionsPage fromMessage(ReplyMessages.VersionsPage m) {
        return new VersionsPage(
                Messages.map(m.getEntriesList(), ObjectVersion::entryFromMessage),
                m.getTruncated(),
                m.getResume().asReadOnlyByteBuffer());
    }
}
