package io.coffer.deploy.config;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.unit.DataSize;
import io.coffer.gateway.feature.delivery.cache.CacheSettings;
import java.util.Optional;

/**
 * The cache of delivery hosts and websites.
 *
 * @param memory the limit of memory outside the heap for the cache of delivery hosts and websites; {@code 0 B} disables the cache, and empty means a share of the memory budget. See
 *     docs/use/delivery.md#the-cache
 * @param directory the directory in which that cache keeps objects on disk; empty to cache in memory only
 * @param disk the limit of disk space in that directory
 */
public record CacheConfig(Optional<DataSize> memory, String directory, DataSize disk) {
    public CacheConfig() {
        this(Optional.empty(), "", DataSize.parse("10 GiB"));
    }

    public CacheConfig {
        if (!directory.isBlank() && bytes(memory) < CacheSettings.LEAST_MEMORY_FOR_DISK) {
            throw new IllegalArgumentException("a cache on disk is read through memory, which must be at least "
                    + new DataSize(CacheSettings.LEAST_MEMORY_FOR_DISK));
        }
    }

    private static long bytes(Optional<DataSize> memory) {
        return memory.map(DataSize::bytes).orElse(CacheSettings.DEFAULT.memoryBytes());
    }

    public CacheSettings settings() {
        return new CacheSettings(
                bytes(memory), directory.isBlank() ? null : RealFileSystem.at(directory), disk.bytes());
    }
}
