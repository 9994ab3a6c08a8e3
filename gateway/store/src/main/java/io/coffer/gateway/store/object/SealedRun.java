package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.store.payload.DataSeal;
import java.security.GeneralSecurityException;

/**
 * A run of an object under a customer's key, without its place. Such runs go to another cluster as they are stored, because neither has the key.
 *
 * @param storedLength the number of its stored bytes
 * @param plainLength as in {@link ExtentSlice}, and so are the offset and the length
 */
public record SealedRun(Seal seal, int storedLength, long plainLength, long offset, long length) {
    public static SealedRun of(DataRun run) {
        return switch (run) {
            case DataRun.InlineRun inline ->
                new SealedRun(inline.seal(), inline.bytes().remaining(), 0, inline.offset(), inline.size());
            case DataRun.ExtentRun(ExtentSlice slice) ->
                new SealedRun(
                        slice.seal(),
                        Math.toIntExact(slice.extentLength()),
                        slice.plainLength(),
                        slice.offset(),
                        slice.length());
        };
    }

    /** Whether it has a customer's seal, and its lengths fit each other. */
    boolean isValid() {
        long whole = plainLength == 0 ? SealedLayout.openLength(storedLength) : plainLength;
        try {
            return DataSeal.of(seal).wrapper().isCustomer()
                    && storedLength > 0
                    && storedLength <= ChunkDescriptor.MAX_WRITTEN_LENGTH
                    && whole <= ChunkDescriptor.MAX_WRITTEN_LENGTH
                    && offset >= 0
                    && length > 0
                    && offset <= whole - length;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The same run in an extent that has its stored bytes. */
    ExtentSlice in(ExtentSlice stored) {
        return (plainLength == 0 ? stored : stored.asCompressed(plainLength))
                .withSeal(seal)
                .cut(offset, length);
    }
}
