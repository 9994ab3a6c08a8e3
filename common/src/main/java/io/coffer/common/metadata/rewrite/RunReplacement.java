package io.coffer.common.metadata.rewrite;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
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
 */
public record RunReplacement(ByteBuffer position, ByteBuffer fingerprint, ExtentSlice successor, boolean takesLocked) {

    public RunReplacement {
        position = position.asReadOnlyBuffer();
        fingerprint = fingerprint.asReadOnlyBuffer();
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
