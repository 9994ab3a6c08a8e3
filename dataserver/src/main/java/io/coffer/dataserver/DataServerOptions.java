package io.coffer.dataserver;

import io.coffer.common.id.DiskClass;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.disk.DiskOptions;
import io.coffer.dataserver.format.DataserverLimits;
import java.util.Optional;
import java.util.function.Function;

/**
 * How a data server uses its disks and memory.
 *
 * @param indexMemoryBytes shared by the indexes of all disks
 * @param bufferBytes the buffer memory for chunks that are staged, written or partly read
 * @param indexDirectory see {@link io.coffer.dataserver.index.IndexPlaces}
 * @param newClasses gives the configured class of a new disk by its path
 */
public record DataServerOptions(
        DiskOptions disk,
        long indexMemoryBytes,
        long bufferBytes,
        MaintenanceRates maintenance,
        Optional<String> indexDirectory,
        Function<String, Optional<DiskClass>> newClasses) {
    private static final long DEFAULT_INDEX_MEMORY_BYTES = MemoryBudget.PROCESS.cache(64L << 20);

    public static final DataServerOptions DEFAULT = new DataServerOptions(
            DiskOptions.DEFAULT,
            DEFAULT_INDEX_MEMORY_BYTES,
            MemoryBudget.PROCESS.buffers(DataserverLimits.DEFAULT_BUFFER_BYTES),
            MaintenanceRates.DEFAULT);

    /** Leaves each index where it is, and gives no disk a class. */
    public DataServerOptions(DiskOptions disk, long indexMemoryBytes, long bufferBytes, MaintenanceRates maintenance) {
        this(disk, indexMemoryBytes, bufferBytes, maintenance, Optional.empty(), _ -> Optional.empty());
    }
}
