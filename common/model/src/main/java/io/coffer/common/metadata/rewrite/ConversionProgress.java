package io.coffer.common.metadata.rewrite;

import io.coffer.proto.metadata.RewriteMessages;
import java.nio.ByteBuffer;

/**
 * The progress of a bucket's conversion to its new policy.
 *
 * @param partition the index of the partition that is being walked
 * @param position where the walk continues in that partition; see {@link FindRuns}
 * @param problem the reason why it does not advance; empty if there is none
 * @param lockedBytes the stored bytes of locked versions that have kept their former protection
 */
public record ConversionProgress(
        Stage stage,
        int partition,
        ByteBuffer position,
        long scannedBytes,
        long rewrittenBytes,
        String problem,
        long lockedBytes) {
    public static final ConversionProgress START =
            new ConversionProgress(Stage.WALKING, 0, ByteBuffer.allocate(0), 0, 0, "", 0);

    /** A conversion passes through the stages in this order. */
    public enum Stage {
        WALKING,
        /** Only the keys that are queued as a {@link Revisit} remain. */
        REVISITING,
        CONVERTED;

        RewriteMessages.ConversionStage toMessage() {
            return RewriteMessages.ConversionStage.valueOf(name());
        }

        static Stage fromMessage(RewriteMessages.ConversionStage m) {
            return valueOf(m.name());
        }
    }

    public ConversionProgress {
        position = position.asReadOnlyBuffer();
    }

    public ConversionProgress with(Stage next, String nextProblem) {
        return new ConversionProgress(
                next, partition, position, scannedBytes, rewrittenBytes, nextProblem, lockedBytes);
    }

    public ConversionProgress plusLocked(long bytes) {
        return new ConversionProgress(
                stage, partition, position, scannedBytes, rewrittenBytes, problem, lockedBytes + bytes);
    }
}
