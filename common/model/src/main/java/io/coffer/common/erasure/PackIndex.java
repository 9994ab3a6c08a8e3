package io.coffer.common.erasure;

import io.coffer.common.id.ExtentId;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * The table of contents at the start of a pack. Only a restore reads it, to find the bytes of extents that were packed after its backup. It is a
 * stored format: see {@code docs/internals/formats/rewritten-data.md}.
 */
public record PackIndex(List<Entry> entries) {
    public static final int MAX_ENTRIES = 255;

    /** The letters "CPAK", with which the index and the low word of a pack's id begin. */
    private static final int MAGIC = 0x4350414b;

    private static final int ENTRY_BYTES = Long.BYTES + 2 * Integer.BYTES;

    /** @param origin identifies the bytes together with their length */
    public record Entry(long origin, int start, int length) {}

    public PackIndex {
        entries = List.copyOf(entries);
    }

    /** Marks a new id as that of a pack. */
    public static ExtentId asPack(ExtentId id) {
        return new ExtentId(id.high(), ((long) MAGIC << Integer.SIZE) | (id.low() & 0xffff_ffffL));
    }

    /** Whether an id has the mark of a pack. One in four billion other ids has it too. */
    public static boolean mayBePack(ExtentId id) {
        return id.low() >>> Integer.SIZE == MAGIC;
    }

    /** The length of an index with so many entries. */
    public static int length(int entries) {
        return 3 * Integer.BYTES + entries * ENTRY_BYTES;
    }

    public ByteBuffer encode() {
        ByteBuffer bytes =
                ByteBuffer.allocate(length(entries.size())).putInt(MAGIC).putInt(entries.size());
        entries.forEach(
                entry -> bytes.putLong(entry.origin()).putInt(entry.start()).putInt(entry.length()));
        return bytes.putInt(checksum(bytes)).flip();
    }

    /** Reads the index from the first bytes of an extent; empty if they are no index. */
    public static Optional<PackIndex> decode(ByteBuffer head) {
        ByteBuffer bytes = head.slice();
        int count = bytes.remaining() >= length(0) && bytes.getInt() == MAGIC ? bytes.getInt() : -1;
        if (count < 0 || count > MAX_ENTRIES || bytes.limit() < length(count)) {
            return Optional.empty();
        }
        List<Entry> entries = new ArrayList<>();
        while (entries.size() < count) {
            entries.add(new Entry(bytes.getLong(), bytes.getInt(), bytes.getInt()));
        }
        return checksum(bytes) == bytes.getInt() ? Optional.of(new PackIndex(entries)) : Optional.empty();
    }

    /** The CRC-32C of the bytes before the buffer's position. */
    private static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.slice(0, bytes.position()));
        return (int) crc.getValue();
    }
}
