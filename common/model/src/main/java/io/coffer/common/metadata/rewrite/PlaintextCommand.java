package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.identity.CountReply;
import java.nio.ByteBuffer;
import java.util.List;

/** The commands of the job that encrypts the objects of earlier releases. Runs in extents move by {@link RewriteCommand.ReplaceRuns}. */
public sealed interface PlaintextCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** The most runs or rows of one command, because each names a key of up to a kilobyte. */
    int MAX_POSITIONS = 256;

    /**
     * The encrypted form of an inline run.
     *
     * @param position as in {@link FoundRun}
     * @param fingerprint as in {@link RunReplacement}
     * @param sealed the ciphertext and its tags
     */
    record SealedInline(ByteBuffer position, ByteBuffer fingerprint, ByteBuffer sealed, Seal seal) {
        public SealedInline {
            position = position.asReadOnlyBuffer();
            fingerprint = fingerprint.asReadOnlyBuffer();
            sealed = sealed.asReadOnlyBuffer();
        }
    }

    /** Replaces inline plaintext, or an exposed inline run, by compare-and-set, and returns the number of replaced runs. SEAL_TOO_OLD. */
    record EncryptInline(PartitionRef partition, List<SealedInline> runs) implements PlaintextCommand<CountReply> {
        public EncryptInline {
            runs = List.copyOf(runs);
        }
    }

    /**
     * Examines versions and uploads. A version whose runs are all sealed gets the encryption of SSE-S3. The key of a row that still has
     * plaintext outside remote tiers is queued again.
     *
     * @param rows from {@link FoundPlaintext}
     */
    record ConfirmEncryption(PartitionRef partition, List<ByteBuffer> rows) implements PlaintextCommand<Reply.Done> {
        public ConfirmEncryption {
            rows = List.copyOf(rows);
        }
    }

    /**
     * Stores the progress of a walk, unless it no longer has this sequence. Returns the walk if it is still queued and this command has changed it.
     *
     * @param ends whether the walk has passed its last row; otherwise it continues at the position
     */
    record AdvancePlaintextWalk(
            BucketId bucket,
            String key,
            long sequence,
            ByteBuffer position,
            boolean ends,
            long scannedBytes,
            String problem)
            implements PlaintextCommand<PlaintextWalks> {
        public AdvancePlaintextWalk {
            position = position.asReadOnlyBuffer();
        }
    }

    /** Deletes a batch of walks that begins with this bucket's, except those of buckets of which the group serves a version or an upload. */
    record DropPlaintextWalks(BucketId bucket) implements PlaintextCommand<Reply.Done> {}

    /**
     * Queues a walk for each bucket, and makes all walks look for exposed runs too. Nothing happens if the group works for this renewal already.
     *
     * @param renewed the first version of each master key that an intruder cannot know
     */
    record BeginReencryption(long renewalMillis, List<Seal.Wrapper> renewed) implements PlaintextCommand<Reply.Done> {
        public BeginReencryption {
            renewed = List.copyOf(renewed);
        }
    }
}
