package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.BucketId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/** The file of one block on disk; see {@code docs/internals/formats/delivery-cache.md}. Pure. */
final class BlockFile {
    /** "CDC" and the version of the format. */
    private static final int MAGIC = 0x43444301;

    /** The magic, the checksum and the length of the name. */
    private static final int FIXED_BYTES = 10;

    /** More than the longest head, whose key has 1024 bytes. */
    static final int MAX_HEAD_BYTES = 2048;

    private static final int NAME_DIGEST_BYTES = 16;
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{32}");

    private BlockFile() {}

    /** The file's name. It begins with {@link #namePrefix}. */
    static String name(BlockId id) {
        byte[] digest = ChecksumAlgorithm.SHA256.digest(identity(id));
        return namePrefix(id.content().bucket()) + HexFormat.of().formatHex(digest, 0, NAME_DIGEST_BYTES);
    }

    static String namePrefix(BucketId bucket) {
        return HexFormat.of().toHexDigits(bucket.value()) + '-';
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static int headBytes(BlockId id) {
        return FIXED_BYTES + identity(id).length;
    }

    /**
     * The header that precedes these bytes in their file. A reader computes it again and compares, which proves both
     * the name and the bytes.
     */
    static ByteBuffer head(BlockId id, ByteBuffer bytes) {
        byte[] identity = identity(id);
        CRC32C crc = new CRC32C();
        crc.update(identity);
        crc.update(bytes.duplicate());
        return ByteBuffer.allocate(FIXED_BYTES + identity.length)
                .putInt(MAGIC)
                .putInt((int) crc.getValue())
                .putShort((short) identity.length)
                .put(identity)
                .flip();
    }

    /** The key that the beginning of a file names; null if it is damaged. */
    static @Nullable String key(ByteBuffer start) {
        int at = FIXED_BYTES + Short.BYTES;
        if (start.remaining() < at || start.getInt(0) != MAGIC) {
            return null;
        }
        int length = Short.toUnsignedInt(start.getShort(FIXED_BYTES));
        return length > start.remaining() - at
                ? null
                : StandardCharsets.UTF_8.decode(start.slice(at, length)).toString();
    }

    private static byte[] identity(BlockId id) {
        ContentId content = id.content();
        byte[] key = content.key().getBytes(StandardCharsets.UTF_8);
        byte[] etag = content.etag().getBytes(StandardCharsets.UTF_8);
        return ByteBuffer.allocate(Short.BYTES + key.length + 4 * Long.BYTES + etag.length)
                .putShort((short) key.length)
                .put(key)
                .putLong(content.bucket().value())
                .putLong(content.sequence())
                .putLong(content.size())
                .putLong(id.index())
                .put(etag)
                .array();
    }
}
