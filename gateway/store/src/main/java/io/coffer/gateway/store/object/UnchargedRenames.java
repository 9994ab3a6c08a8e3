package io.coffer.gateway.store.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.RenamedReply;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Lets a rename between partitions take its first step when a quota has no room, because the second step frees as much. The source is claimed
 * before, so that its room serves no other write. A new epoch follows, because a recall may have seen the new key's group before the first step and
 * may see the old key's after the second. Thread-safe; blocks.
 */
record UnchargedRenames(MetadataService metadata) {
    /** The work of a rename up to its first step. */
    @FunctionalInterface
    interface Work {
        RenamedReply run(boolean uncharged) throws RefusedException, RequestException, IOException;
    }

    /** Runs the work as an ordinary write if the quotas have room or the source stays, and otherwise uncharged. */
    RenamedReply withinQuotas(Rename rename, ObjectVersion source, Work work)
            throws RefusedException, RequestException, IOException {
        if (rename.bucket().window().isOn()
                || !TransferCommand.ReceiveRename.freesSource(
                        source, rename.bucket().versioning())) {
            return work.run(false);
        }
        try {
            Quantity growth = new Quantity(source.size(), 1, 1);
            metadata.allowances().checkEarly(rename.bucket(), rename.key(), growth, () -> growth);
            return work.run(false);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.QUOTA_EXCEEDED && e.refusal() != Refusal.NO_ALLOWANCE) {
                throw e;
            }
        } catch (RequestException e) {
            if (e.error() != RequestError.QUOTA_EXCEEDED) {
                throw e;
            }
        }
        return work.run(true);
    }

    /** Prepares the second step of a rename whose first step an earlier request has committed. */
    RenamedReply resume(Rename rename, @Nullable ObjectVersion source, RenamedReply earlier) throws RequestException {
        VersionId moved = earlier.source();
        if (source != null
                && moved != null
                && moved.sequence() == source.version().sequence()
                && !rename.bucket().quotas().isEmpty()) {
            beginEpochs(rename.bucket());
        }
        return earlier;
    }

    /** The first step is committed, so this throws no refusal, which would make the caller free the bytes. */
    void beginEpochs(Bucket bucket) throws RequestException {
        metadata.write(new QuotaCommand.BeginEpochs(bucket.id()));
    }
}
