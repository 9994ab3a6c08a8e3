package io.coffer.common.unit;

/**
 * The memory that a process may plan with, from which its buffers and caches take their limits. Each states its size for the standard budget of 2 GiB.
 * {@link HeapShare} divides the heap. The launcher chooses the budget and the heap; docs/deploy/sizing.md#memory has the resulting sizes.
 */
public record MemoryBudget(long bytes) {
    /** The variable that overrides the launcher's choice. */
    public static final String VARIABLE = "COFFER_MEMORY";

    private static final long STANDARD = 2L << 30;

    /** The smallest budget in which all roles fit. */
    private static final long SMALLEST = 512L << 20;

    /** The part of a small budget that does not shrink with it: classes, compiled code and stacks. */
    private static final long FIXED = 256L << 20;

    /** Buffers hold data in flight, which the network bounds. */
    private static final int MAX_BUFFER_GROWTH = 16;

    /** The budget of this process; the standard one without a launcher. */
    public static final MemoryBudget PROCESS = new MemoryBudget(Long.getLong("coffer.memory", STANDARD));

    /** Scales a limit that shrinks with the budget, but gains nothing from growing. */
    public long atMost(long standard) {
        return standard * (Math.clamp(bytes, SMALLEST, STANDARD) - FIXED) / (STANDARD - FIXED);
    }

    /** Scales a limit on data in flight, given in bytes or in buffers. */
    public long buffers(long standard) {
        return atMost(standard) * Math.clamp(bytes / (2 * STANDARD), 1, MAX_BUFFER_GROWTH);
    }

    /** Scales a cache. */
    public long cache(long standard) {
        return atMost(standard) * Math.max(1, bytes / STANDARD);
    }

    /** The share of each of several processes, but no less than one needs. */
    public MemoryBudget dividedBy(int processes) {
        return new MemoryBudget(Math.max(SMALLEST, bytes / processes));
    }
}
