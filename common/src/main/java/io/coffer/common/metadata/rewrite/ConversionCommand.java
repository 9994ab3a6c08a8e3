package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.proto.metadata.CommandMessages;
import io.coffer.proto.metadata.RewriteMessages;

/** Commands that change a bucket's protection policy. Their sender tells the partitions the settings of the bucket in the reply. */
public sealed interface ConversionCommand extends SystemGroupCommand<BucketReply> {
    /** Gives a bucket a policy and begins a conversion, which replaces any earlier one. NO_SUCH_BUCKET, NO_SUCH_POLICY. */
    record ConvertBucket(BucketId bucket, String policy) implements ConversionCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getConvertBucketBuilder().setBucket(bucket.value()).setPolicy(policy);
        }

        public static ConvertBucket fromMessage(RewriteMessages.ConvertBucket m) {
            return new ConvertBucket(new BucketId(m.getBucket()), m.getPolicy());
        }
    }

    /** Records progress. It changes nothing if another conversion has begun since, or if this one is in a later stage. NO_SUCH_BUCKET. */
    record NoteConversion(BucketId bucket, long begunMillis, ConversionProgress progress) implements ConversionCommand {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getNoteConversionBuilder()
                    .setBucket(bucket.value())
                    .setBegunMillis(begunMillis)
                    .setProgress(progress.toMessage());
        }

        public static NoteConversion fromMessage(RewriteMessages.NoteConversion m) {
            return new NoteConversion(
                    new BucketId(m.getBucket()), m.getBegunMillis(), ConversionProgress.fromMessage(m.getProgress()));
        }
    }
}
