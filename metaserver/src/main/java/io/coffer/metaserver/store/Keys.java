package io.coffer.metaserver.store;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.RequestId;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The building blocks of all row keys; see {@code docs/internals/formats/metadata-rows.md}. Numbers are big-endian, object keys are UTF-8, so that the
 * order of bytes is the order of listings. Where something follows an object key, the key is escaped and terminated.
 */
public final class Keys {
    /** Bytes of an escaped key's terminator. */
    private static final int TERMINATOR_BYTES = 2;

    private static final byte TERMINATOR = 1;
    private static final byte ESCAPED_ZERO = (byte) 0xff;

    private Keys() {}

    // Object keys

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** The UTF-8 from {@code offset} to the end. */
    public static String text(byte[] row, int offset) {
        return new String(row, offset, row.length - offset, StandardCharsets.UTF_8);
    }

    public static byte[] bucket(BucketId bucket) {
        return number(bucket.value());
    }

    /** Before every version, or upload, of a key. */
    public static byte[] escaped(BucketId bucket, byte[] key) {
        return escape(bucket, key, 0).array();
    }

    /** Before every version, or upload, of all keys that begin with {@code prefix}. */
    public static byte[] escapedPrefix(BucketId bucket, byte[] prefix) {
        byte[] terminated = escaped(bucket, prefix);
        return Arrays.copyOf(terminated, terminated.length - TERMINATOR_BYTES);
    }

    /** Begins the key of a row with an escaped object key, and leaves room for {@code more} bytes behind it. */
    public static ByteBuffer escape(BucketId bucket, byte[] key, int more) {
        int zeros = 0;
        for (byte b : key) {
            zeros += b == 0 ? 1 : 0;
        }
        ByteBuffer row = ByteBuffer.allocate(Long.BYTES + key.length + zeros + TERMINATOR_BYTES + more);
        row.putLong(bucket.value());
        if (zeros == 0) {
            row.put(key);
        } else {
            for (byte b : key) {
                row.put(b);
                if (b == 0) {
                    row.put(ESCAPED_ZERO);
                }
            }
        }
        return row.put((byte) 0).put(TERMINATOR);
    }

    /** The object key in a row's key that {@link #escape} began. */
    public static byte[] escapedKey(byte[] row) {
        byte[] key = new byte[row.length];
        int length = 0;
        for (int i = Long.BYTES; i < row.length; i++) {
            if (row[i] == 0) {
                if (row[i + 1] == TERMINATOR) {
                    return Arrays.copyOf(key, length);
                }
                i++;
                key[length++] = 0;
            } else {
                key[length++] = row[i];
            }
        }
        throw new IllegalArgumentException("an object key without an end");
    }

    // Ids

    /** A row of {@link Family#INLINE} or {@link Family#RETIRED}, and of whatever else is numbered. */
    public static byte[] number(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    public static byte[] partition(PartitionId partition) {
        return number(partition.value());
    }

    public static byte[] request(RequestId request) {
        return words(request.high(), request.low());
    }

    /** Before every request born at {@code millis} or later. */
    public static byte[] requestsFrom(long millis) {
        return words(millis << 16, 0);
    }

    /** The number that {@link #number} made a key of. */
    public static long numberOf(byte[] row) {
        return ByteBuffer.wrap(row).getLong();
    }

    /** Before every row of the table with this letter. */
    public static byte[] letter(char letter) {
        return new byte[] {(byte) letter};
    }

    public static byte[] words(long high, long low) {
        return ByteBuffer.allocate(2 * Long.BYTES).putLong(high).putLong(low).array();
    }

    // Ranges

    /** The first key behind all those that begin with {@code prefix}; null when there is none. */
    public static byte @Nullable [] successor(byte[] prefix) {
        for (int i = prefix.length - 1; i >= 0; i--) {
            if (prefix[i] != (byte) 0xff) {
                byte[] next = Arrays.copyOf(prefix, i + 1);
                next[i]++;
                return next;
            }
        }
        return null;
    }

    /** The first key behind {@code key}. */
    public static byte[] after(byte[] key) {
        return Arrays.copyOf(key, key.length + 1);
    }

    public static boolean startsWith(byte[] key, byte[] prefix) {
        return key.length >= prefix.length && Arrays.equals(key, 0, prefix.length, prefix, 0, prefix.length);
    }
}
