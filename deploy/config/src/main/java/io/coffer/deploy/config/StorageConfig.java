package io.coffer.deploy.config;

import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.unit.DataSize;
import java.time.Duration;

/**
 * The storage of object data.
 *
 * @param protection the scheme of buckets without a protection policy: {@code replica-N} or {@code ec-K+M}. Empty means one copy on each of up to
 *     three disks, or {@code ec-4+2} for a new store with eight or more. See docs/concepts/protection.md
 * @param inlineLimit the size up to which objects are stored in the metadata; at most 128 KiB
 * @param packAfter the age from which small objects are packed into erasure-coded extents. See docs/concepts/protection.md#small-objects-are-packed
 * @param scrubPeriod the period in which every stored byte is read and checked once, including the metadata and their copies
 * @param crossCheckPeriod the period in which the chunk lists of each volume's members are compared once
 * @param indexDirectory an existing directory on flash for the chunk indexes of all disks. Empty keeps each index on its disk. See docs/deploy/sizing.md#the-chunk-index
 */
public record StorageConfig(
        String protection,
        DataSize inlineLimit,
        Duration packAfter,
        Duration scrubPeriod,
        Duration crossCheckPeriod,
        String indexDirectory) {
    private static final DataSize MAX_INLINE_LIMIT = DataSize.parse("128 KiB");

    /** The processes of a cluster have the last five settings at their top level, and take their defaults from here. */
    static final StorageConfig DEFAULT = new StorageConfig();

    public StorageConfig() {
        this("", DataSize.parse("8 KiB"), Duration.ofHours(1), Duration.ofDays(14), Duration.ofDays(7), "");
    }

    public StorageConfig {
        checkInlineLimit(inlineLimit);
        protection =
                protection.isBlank() ? "" : ProtectionScheme.parse(protection).toString();
    }

    static void checkInlineLimit(DataSize limit) {
        if (limit.compareTo(MAX_INLINE_LIMIT) > 0) {
            throw new IllegalArgumentException("inline-limit must be at most " + MAX_INLINE_LIMIT);
        }
    }
}
