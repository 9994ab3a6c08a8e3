package io.coffer.deploy.config;

import io.coffer.common.unit.DataSize;
import io.coffer.common.unit.MemoryBudget;
import java.util.Optional;

/**
 * Limits of memory outside the heap.
 *
 * @param buffers memory outside the heap for object data on its way to clients. Empty means a share of the memory budget. See docs/deploy/sizing.md#memory
 */
public record MemoryConfig(Optional<DataSize> buffers) {
    public MemoryConfig() {
        this(Optional.empty());
    }

    public long bufferBytes() {
        return buffers.map(DataSize::bytes).orElse(MemoryBudget.PROCESS.buffers(64L << 20));
    }
}
