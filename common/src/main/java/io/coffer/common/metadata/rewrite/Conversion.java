package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.proto.metadata.RewriteMessages;

/** A bucket whose policy was changed, with the progress of its last conversion. */
public record Conversion(Bucket bucket, ConversionProgress progress) {
    RewriteMessages.Conversion toMessage() {
        return RewriteMessages.Conversion.newBuilder()
                .setBucket(bucket.toMessage())
                .setProgress(progress.toMessage())
                .build();
    }

    static Conversion fromMessage(RewriteMessages.Conversion m) {
        return new Conversion(Bucket.fromMessage(m.getBucket()), ConversionProgress.fromMessage(m.getProgress()));
    }
}
