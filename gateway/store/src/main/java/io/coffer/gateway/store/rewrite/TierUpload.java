package io.coffer.gateway.store.rewrite;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VersionId;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.RunReplacement;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UriEncoding;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.OwnedTier;
import io.coffer.gateway.store.tier.TierObject;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;

/** Plans which runs move to a remote tier, uploads their bytes, and locks the remote objects of locked runs. */
final class TierUpload {
    /** S3 takes 2 KiB of user metadata. */
    private static final int MAX_NOTED_KEY_CHARS = 1500;

    private static final int MAX_AT_A_TIME = 32;
    private static final int BYTES_AT_A_TIME = 1 << 20;

    private final RunRewriter rewriter;
    private final MetadataService metadata;
    private final ExtentCopier copier;
    private final RewriteBatch batch;
    private final OwnedTier tier;

    TierUpload(
            RunRewriter rewriter, MetadataService metadata, ExtentCopier copier, RewriteBatch batch, OwnedTier tier) {
        this.rewriter = rewriter;
        this.metadata = metadata;
        this.copier = copier;
        this.batch = batch;
        this.tier = tier;
    }

    /** A short upload mostly waits for two answers of the remote and for its commit, so more of those run side by side. */
    static int atATime(Collection<RunSource> sources) {
        int longest = sources.stream().mapToInt(RunSource::length).reduce(1, Math::max);
        return Math.clamp(BYTES_AT_A_TIME / longest, RewriteBatch.AT_A_TIME, MAX_AT_A_TIME);
    }

    void plan(Collection<RunSource> sources) {
        List<RunReplacement> following = new ArrayList<>();
        for (RunSource source : sources) {
            ExtentSlice successor = source.runs().getFirst().successor();
            if (!(source.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))) {
                continue;
            }
            if (slice.volume().equals(tier.id())) {
                batch.add(() -> lock(source, slice));
            } else if (successor == null
                    || !successor.volume().equals(tier.id())
                    || successor.extentLength() != source.length()) {
                batch.add(() -> upload(source, slice));
            } else if (source.isLocked()) {
                batch.add(() -> {
                    if (lock(source, successor)) {
                        batch.follow(source.replacements(successor, true));
                    }
                });
            } else {
                following.addAll(source.replacements(successor, false));
            }
        }
        batch.add(() -> batch.follow(following));
    }

    /** Returns false if the remote has lost the object, which must not hold up other keys. */
    private boolean lock(RunSource source, ExtentSlice remote) throws JobException, RequestException {
        try {
            tier.lock(TierObject.of(remote), source.lock(metadata.dateClock().millis()));
            return true;
        } catch (RemoteException e) {
            if (!e.code().equals("NoSuchKey")) {
                throw new JobException(String.valueOf(e.getMessage()));
            }
            batch.fail(source, "could not be locked in the tier: " + e.getMessage());
            return false;
        }
    }

    private void upload(RunSource source, ExtentSlice slice) throws JobException, RefusedException, RequestException {
        ExtentSlice from = rewriter.nearest(batch.target().partition().group(), source, slice);
        TierObject.Source bytes = (position, into) -> copier.read(from, position, into);
        ExtentId id = copier.successor(slice);
        List<RunReplacement> replacements = source.replacements(batch.successor(source, id, tier.id(), null), true);
        try {
            boolean taken = tier.store(
                    new TierObject(id, source.length()),
                    from.extentLength() == source.length() ? bytes : new SealingSource(rewriter, slice, bytes),
                    notes(source.runs().getFirst()),
                    source.lock(metadata.dateClock().millis()),
                    () -> batch.commit(replacements));
            batch.finish(taken, source.length(), replacements);
        } catch (ChunkException e) {
            batch.fail(source, e);
        } catch (RemoteException e) {
            throw new JobException(String.valueOf(e.getMessage()));
        }
    }

    private Map<String, String> notes(FoundRun run) {
        String key = UriEncoding.path(run.key());
        return Map.of(
                "coffer-bucket",
                UriEncoding.path(batch.target().bucket().qualifiedName()),
                "coffer-key",
                key.substring(0, Math.min(key.length(), MAX_NOTED_KEY_CHARS)),
                "coffer-version",
                run.version() == 0 ? "upload" : new VersionId(run.version()).toString());
    }
}
