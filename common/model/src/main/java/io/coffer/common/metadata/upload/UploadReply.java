package io.coffer.common.metadata.upload;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** One upload in progress. */
public record UploadReply(Upload upload) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getUploadBuilder().setUpload(upload.toMessage());
    }

    public static UploadReply fromMessage(ReplyMessages.UploadReply m) {
        return new UploadReply(Upload.fromMessage(m.getUpload()));
    }
}
