package io.coffer.metaserver.state.content;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps outdated seals out of new content, and counts those that move to another row while data keys are being wrapped anew. */
public final class SealFences {
    private SealFences() {}

    /** SEAL_TOO_OLD for a seal that may not come in any more. */
    public static void admit(Transaction tx, Seal seal) throws RefusedException {
        Seal.Wrapper wrapper = seal.wrapper();
        if (wrapper != null && wrapper.version() < fence(tx, wrapper.key()).below()) {
            throw new RefusedException(Refusal.SEAL_TOO_OLD);
        }
    }

    public static void admit(Transaction tx, List<ExtentSlice> slices) throws RefusedException {
        for (ExtentSlice slice : slices) {
            admit(tx, slice.seal());
        }
    }

    /** Counts what is put into another row than it was in. */
    public static void moved(Transaction tx, Content content) {
        if (content instanceof Content.Runs(List<StoredRun> runs)) {
            for (StoredRun run : runs) {
                moved(tx, run.seal().wrapper());
            }
        }
    }

    private static void moved(Transaction tx, Seal.@Nullable Wrapper wrapper) {
        StoredFence fence = wrapper == null ? StoredFence.NONE : fence(tx, wrapper.key());
        if (wrapper != null && wrapper.version() < fence.below()) {
            tx.put(
                    ContentRows.SEAL_FENCES,
                    ContentRows.sealFence(wrapper.key()),
                    new StoredFence(fence.below(), fence.moved() + 1));
        }
    }

    public static StoredFence fence(Transaction tx, UUID key) {
        StoredFence fence = tx.get(ContentRows.SEAL_FENCES, ContentRows.sealFence(key));
        return fence == null ? StoredFence.NONE : fence;
    }
}
