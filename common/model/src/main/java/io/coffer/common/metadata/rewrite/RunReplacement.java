package io.coffer.common.metadata.rewrite;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import java.nio.ByteBuffer;

/**
 * Another place for the bytes of a run.
 *
 * @param position as in {@link FoundRun}
 * @param fingerprint identifies the stored bytes that the run must still refer to
 * @param successor a durable copy of all these bytes
 * @param takesLocked whether the sender has checked that the new place may hold a locked version. Without it, the run of such a version stays
 * @param formerSeal none if the successor has the same bytes. Otherwise the run must still have this seal, and gets that of the successor
 */
public record RunReplacement(
        ByteBuffer position, ByteBuffer fingerprint, ExtentSlice successor, boolean takesLocked, Seal formerSeal) {

    public RunReplacement {
        position = position.asReadOnlyBuffer();
        fingerprint = fingerprint.asReadOnlyBuffer();
    }

    /** A replacement by the same bytes, or by the encrypted form of plaintext. */
    public RunReplacement(ByteBuffer position, ByteBuffer fingerprint, ExtentSlice successor, boolean takesLocked) {
        this(position, fingerprint, successor, takesLocked, Seal.NONE);
    }

    /** Whether the successor is encrypted under another data key, and has another origin. */
    public boolean rekeys() {
        return !formerSeal.isNone();
    }

    /** The place of an extent's bytes, or the SHA-256 of inline ones, whose rows get new ids when they are shared. */
    public static ByteBuffer fingerprint(DataRun stored) {
        return switch (stored) {
            case DataRun.ExtentRun(ExtentSlice slice) ->
                ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                        .putLong(slice.extent().high())
                        .putLong(slice.extent().low())
                        .putInt(slice.packStart())
                        .flip();
            case DataRun.InlineRun inline -> {
                Checksummer digest = ChecksumAlgorithm.SHA256.newChecksummer();
                digest.update(inline.bytes().duplicate());
                yield ByteBuffer.wrap(digest.digest());
            }
        };
    }
}
