package io.coffer.common.metadata.upload;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of the parts of an upload or of an object.
 *
 * @param upload null for the parts of an object
 * @param total number of parts altogether
 */
public record PartsPage(@Nullable Upload upload, List<ObjectPart> parts, boolean truncated, int total)
        implements Reply {
    public PartsPage {
        parts = List.copyOf(parts);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReplyMessages.PartsPage.Builder m = envelope.getPartsPageBuilder()
                .addAllParts(Messages.map(parts, ObjectPart::toMessage))
                .setTruncated(truncated)
                .setTotal(total);
        if (upload != null) {
            m.setUpload(upload.toMessage());
        }
    }

    public static PartsPage fromMessage(ReplyMessages.PartsPage m) {
        return new PartsPage(
                m.hasUpload() ? Upload.fromMessage(m.getUpload()) : null,
                Messages.map(m.getPartsList(), ObjectPart::fromMessage),
                m.getTruncated(),
                m.getTotal());
    }
}
