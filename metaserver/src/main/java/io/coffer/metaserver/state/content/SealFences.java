package io.coffer.metaserver.state.content;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** Keeps outdated seals out of new content, and counts those that move to another row while data keys are being wrapped anew. */
public final class SealFences {
    private SealFences() {}

    /** SEAL_TOO_OLD for a seal that may not come in any more. */
    public static void admit(Transaction tx, Seal seal) throws RefusedException {
        if (!admits(tx, seal)) {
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
                    new StoredFence(fence.below(), fence.moved() + 1, fence.exposedBelow()));
        }
    }

    /** Refuses the versions before this one from now on, and takes their runs for exposed. */
    public static void expose(Transaction tx, Seal.Wrapper first) {
        StoredFence fence = fence(tx, first.key());
        tx.put(
                ContentRows.SEAL_FENCES,
                ContentRows.sealFence(first.key()),
                new StoredFence(
                        Math.max(fence.below(), first.version()),
                        fence.moved(),
                        Math.max(fence.exposedBelow(), first.version())));
    }

    /** Whether {@link #admit} lets a seal in. */
    public static boolean admits(Reader reader, Seal seal) {
        Seal.Wrapper wrapper = seal.wrapper();
        return wrapper == null
                || wrapper.version() >= fence(reader, wrapper.key()).below();
    }

    public static StoredFence fence(Reader reader, UUID key) {
        StoredFence fence = reader.get(ContentRows.SEAL_FENCES, ContentRows.sealFence(key));
        return fence == null ? StoredFence.NONE : fence;
    }
}
