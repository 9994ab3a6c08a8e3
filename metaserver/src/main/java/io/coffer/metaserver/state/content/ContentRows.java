package io.coffer.metaserver.state.content;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;
import java.util.UUID;

/** The tables and row keys of what versions and parts consist of. See {@code docs/internals/formats/metadata-rows.md}. */
public final class ContentRows {
    public static final Table<ByteBuffer> INLINE = new Table<>(Family.INLINE, ScalarRows.BYTES);
    /** The number of further references to an inline row; absent for none. */
    public static final Table<Long> INLINE_SHARES = new Table<>(Family.RECLAIM, ScalarRows.NUMBER);

    public static final Table<StoredPart> PARTS =
            Table.ofMessages(Family.PARTS, RowMessages.PartRow.parser(), StoredPart::toRow, StoredPart::fromRow);
    public static final Table<StoredAssembly> ASSEMBLIES = Table.ofMessages(
            Family.ASSEMBLIES, RowMessages.AssemblyRow.parser(), StoredAssembly::toRow, StoredAssembly::fromRow);
    /** By chain, and by the end of the piece in it. */
    public static final Table<StoredPiece> PIECES =
            Table.ofMessages(Family.PIECES, RowMessages.PieceRow.parser(), StoredPiece::toRow, StoredPiece::fromRow);

    public static final Table<StoredExtent> EXTENTS = Table.ofMessages(
            Family.EXTENTS, RowMessages.ExtentRow.parser(), StoredExtent::toRow, StoredExtent::fromRow);
    public static final Table<Retired> RETIRED =
            Table.ofMessages(Family.RETIRED, RowMessages.RetiredRow.parser(), Retired::toRow, Retired::fromRow);

    /** By key of the key store. */
    public static final Table<StoredFence> SEAL_FENCES =
            Table.ofMessages(Family.META, RowMessages.SealFenceRow.parser(), StoredFence::toRow, StoredFence::fromRow);

    /** By volume; see {@link VolumeFences}. */
    public static final Table<Boolean> VOLUME_FENCES = new Table<>(Family.META, ScalarRows.PRESENT);

    private static final byte[] VOLUME_FENCE = Keys.utf8("volume_fence");
    private static final byte[] SEAL_FENCE = Keys.utf8("seal_fence");

    private static final byte INLINE_SHARES_PART = 0x44;

    private ContentRows() {}

    public static byte[] inlineShares(long id) {
        return ByteBuffer.allocate(1 + Long.BYTES)
                .put(INLINE_SHARES_PART)
                .putLong(id)
                .array();
    }

    public static byte[] extent(ExtentId extent) {
        return Keys.words(extent.high(), extent.low());
    }

    public static byte[] assembly(UploadId upload) {
        return Keys.words(upload.high(), upload.low());
    }

    public static ExtentId extentId(byte[] row) {
        ByteBuffer id = ByteBuffer.wrap(row);
        return new ExtentId(id.getLong(), id.getLong());
    }

    /** A row of {@link Family#PARTS}; number 0 sorts before every part. */
    public static byte[] part(UploadId upload, int number) {
        return ByteBuffer.allocate(2 * Long.BYTES + Integer.BYTES)
                .putLong(upload.high())
                .putLong(upload.low())
                .putInt(number)
                .array();
    }

    public static int partNumber(byte[] row) {
        return ByteBuffer.wrap(row).getInt(row.length - Integer.BYTES);
    }

    /** A row of {@link Family#PIECES}. */
    public static byte[] piece(long chain, long end) {
        return Keys.words(chain, end);
    }

    /** Where the piece of a row ends in its chain. */
    public static long pieceEnd(byte[] row) {
        return ByteBuffer.wrap(row).getLong(Long.BYTES);
    }

    /** A row of {@link Family#META}. */
    public static byte[] sealFence(UUID key) {
        return ByteBuffer.allocate(SEAL_FENCE.length + 2 * Long.BYTES)
                .put(SEAL_FENCE)
                .putLong(key.getMostSignificantBits())
                .putLong(key.getLeastSignificantBits())
                .array();
    }

    /** A row of {@link Family#META}. */
    public static byte[] volumeFence(VolumeId volume) {
        return ByteBuffer.allocate(VOLUME_FENCE.length + Long.BYTES)
                .put(VOLUME_FENCE)
                .putLong(volume.value())
                .array();
    }
}
