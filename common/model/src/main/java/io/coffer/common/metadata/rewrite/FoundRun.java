package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.VersionLock;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A run of a version or of an upload's part.
 *
 * @param position names the row and the offset; only metaservers look inside
 * @param modifiedMillis the modification time of the version or part
 * @param stored all stored bytes of the extent or inline row that the run lies in
 * @param successor an extent in use to which another run has already moved from the same bytes; null if there is none
 * @param packLiveBytes if the run lies in a pack, the bytes of it that are in use
 * @param version the sequence of the version; 0 for an upload
 * @param storageClass the id of the defined class of the version or upload; 0 if it has none
 * @param lock that of the version or upload; null unless it is active and binds the bytes. A recovery window adds a legal hold
 * @param plaintext whether the run is not encrypted, although its group has begun to encrypt all runs
 * @param exposed set by {@link PlaintextQuery.FindPlaintext} if the run needs a new data key. The successor then has one, and its seal
 */
public record FoundRun(
        ByteBuffer position,
        String key,
        long modifiedMillis,
        DataRun stored,
        @Nullable ExtentSlice successor,
        long packLiveBytes,
        long version,
        long storageClass,
        @Nullable VersionLock lock,
        boolean plaintext,
        @Nullable Exposed exposed) {
    public FoundRun {
        position = position.asReadOnlyBuffer();
    }

    /** The seal and the encryption context of a run whose data key an intruder may know. */
    public record Exposed(Seal seal, String context) {}

    public boolean isLocked() {
        return lock != null;
    }

    /** Whether the run lies in a remote tier. */
    public boolean isInTier() {
        return stored instanceof DataRun.ExtentRun(ExtentSlice slice)
                && slice.volume().isTier();
    }

    public boolean isIn(VolumeId volume) {
        return stored instanceof DataRun.ExtentRun(ExtentSlice slice)
                && slice.volume().equals(volume);
    }
}
