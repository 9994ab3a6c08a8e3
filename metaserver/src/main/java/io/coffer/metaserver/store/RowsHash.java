package io.coffer.metaserver.store;

import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A hash of changed rows that doesn't depend on their order. Members of a group compare it, also while they run different releases, so a change of
 * what is counted here needs another {@code RunningHash.COUNTING}.
 */
final class RowsHash {
    private static final int DELETED = -1;
    private static final int DELETED_RANGE = -2;

    /**
     * The seed that distinguishes a family's rows from equal rows of another. It derives from the family's name on
     * disk, which never changes.
     */
    private static final Map<Family, Integer> SEEDS = Arrays.stream(Family.values())
            .collect(Collectors.toMap(
                    family -> family, RowsHash::seed, (one, _) -> one, () -> new EnumMap<>(Family.class)));

    private final CRC32C crc = new CRC32C();
    private long sum;

    /**
     * Counts a row.
     *
     * @param value null if the row is deleted
     */
    void row(Family family, byte[] key, byte @Nullable [] value) {
        crc.reset();
        crc.update(key);
        if (value == null) {
            add(family, key.length, DELETED);
        } else if (family == Family.REQUESTS) {
            // The words of a refusal may differ from release to release.
            add(family, key.length, 0);
        } else {
            crc.update(value);
            add(family, key.length, value.length);
        }
    }

    void deletedRange(Family family, byte[] from, byte[] to) {
        crc.reset();
        crc.update(from);
        crc.update(to);
        add(family, from.length, DELETED_RANGE);
    }

    private void add(Family family, int keyBytes, int valueBytes) {
        long lengths = 31L * (31L * Objects.requireNonNull(SEEDS.get(family)) + keyBytes) + valueBytes;
        sum += mix(crc.getValue() ^ lengths << Integer.SIZE);
    }

    /** Spreads every bit over all of them: the last step of SplitMix64. */
    private static long mix(long value) {
        long mixed = (value ^ value >>> 30) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ mixed >>> 27) * 0x94d049bb133111ebL;
        return mixed ^ mixed >>> 31;
    }

    long value() {
        return sum;
    }

    private static int seed(Family family) {
        CRC32C crc = new CRC32C();
        crc.update(Keys.utf8(family.columnFamily()));
        return (int) crc.getValue();
    }
}
