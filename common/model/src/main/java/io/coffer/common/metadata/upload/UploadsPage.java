package io.coffer.common.metadata.upload;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of uploads in progress.
 *
 * @param resume as in {@link ObjectsPage}
 */
public record UploadsPage(List<Entry<Upload>> entries, boolean truncated, ByteBuffer resume) implements Reply {
    public UploadsPage {
        entries = List.copyOf(entries);
        resume = resume.asReadOnlyBuffer();
    }

    /** A whole page. */
    public UploadsPage(List<Entry<Upload>> entries, boolean truncated) {
        this(entries, truncated, Query.BEGIN);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getUploadsPageBuilder()
                .addAllEntries(Messages.map(entries, Upload::entryToMessage))
                .setTruncated(truncated)
                .setResume(Messages.wrap(resume));
    }

    public static UploadsPage fromMessage(ReplyMessages.UploadsPage m) {
        return new UploadsPage(
                Messages.map(m.getEntriesList(), Upload::entryFromMessage),
                m.getTruncated(),
                m.getResume().asReadOnlyByteBuffer());
    }
}
