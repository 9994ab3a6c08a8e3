package io.coffer.gateway.feature.delivery.cache;

import io.coffer.common.id.BucketId;
import io.coffer.common.io.StorageFile;
import io.coffer.common.seal.Sealer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The encrypted file of one block; see {@code docs/internals/formats/delivery-cache.md}. Immutable. */
final class BlockFile {
    /** "CDC" and the version of the format. */
    private static final int MAGIC = 0x43444302;

    /** The magic and the length of the identity. */
    private static final int FIXED_BYTES = 6;

    /** More than the longest head, whose key has 1024 bytes. */
    static final int MAX_HEAD_BYTES = 2048;

    private static final int NAME_DIGEST_BYTES = 16;
    private static final Pattern NAME = Pattern.compile("[0-9a-f]{16}-[0-9a-f]{32}");

    /** A block is encrypted in pieces, so that it needs little of the heap. */
    private static final int PIECE_BYTES = 64 << 10;

    private final int length;
    private final byte[] identity;
    private final String name;
    private final Sealer sealer;

    /** The name depends on the key too, so a block under a former key is never asked for, and makes room in time. */
    BlockFile(BlockId id, Sealer key) {
        this.length = id.length();
        this.identity = identity(id);
        this.sealer = key.subkey(HexFormat.of().formatHex(identity));
        this.name = namePrefix(id.content().bucket())
                + HexFormat.of().formatHex(sealer.derive("name"), 0, NAME_DIGEST_BYTES);
    }

    /** The file's name. It begins with {@link #namePrefix}. */
    String name() {
        return name;
    }

    static String namePrefix(BucketId bucket) {
        return HexFormat.of().toHexDigits(bucket.value()) + '-';
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    long size() {
        return (long) FIXED_BYTES
                + identity.length
                + length
                + Math.ceilDiv(length, PIECE_BYTES) * (long) Sealer.OVERHEAD;
    }

    private ByteBuffer head() {
        return ByteBuffer.allocate(FIXED_BYTES + identity.length)
                .putInt(MAGIC)
                .putShort((short) identity.length)
                .put(identity)
                .flip();
    }

    void write(StorageFile file, ByteBuffer bytes) throws IOException {
        file.write(head(), 0);
        long at = (long) FIXED_BYTES + identity.length;
        for (int from = 0; from < length; from += PIECE_BYTES) {
            byte[] piece = new byte[Math.min(PIECE_BYTES, length - from)];
            bytes.get(bytes.position() + from, piece);
            file.write(sealer.seal(Integer.toString(from), piece), at);
            at += piece.length + Sealer.OVERHEAD;
        }
    }

    /** Fills the target, and fails unless the file is whole and is that of this block. */
    void read(StorageFile file, ByteBuffer target) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(FIXED_BYTES + identity.length);
        file.readFully(head, 0);
        if (!head.flip().equals(head())) {
            throw new IOException("the file " + name + " has a wrong header");
        }
        long at = head.capacity();
        ByteBuffer piece = ByteBuffer.allocate(Math.min(PIECE_BYTES, length) + Sealer.OVERHEAD);
        try {
            for (int from = 0; from < length; from += PIECE_BYTES) {
                file.readFully(piece.clear().limit(Math.min(PIECE_BYTES, length - from) + Sealer.OVERHEAD), at);
                target.put(target.position() + from, sealer.open(Integer.toString(from), piece.flip()));
                at += piece.limit();
            }
        } catch (GeneralSecurityException e) {
            throw new IOException("the file " + name + " is damaged", e);
        }
    }

    /** Fails for a file of another version of the format. */
    static void requireFormat(StorageFile file) throws IOException {
        ByteBuffer magic = ByteBuffer.allocate(Integer.BYTES);
        file.readFully(magic, 0);
        if (magic.getInt(0) != MAGIC) {
            throw new IOException("the file has another format");
        }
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
