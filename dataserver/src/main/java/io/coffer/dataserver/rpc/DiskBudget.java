package io.coffer.dataserver.rpc;

import io.coffer.common.id.DiskId;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Shares a fixed resource, such as memory or request slots, among a node's disks. A disk gets no more if it would then hold more
 * than remains for the others. So a hanging disk, which releases nothing, cannot take everything: with <i>n</i> such disks, a share
 * of 1/(<i>n</i> + 1) stays free. Thread-safe; never blocks.
 */
final class DiskBudget {
    private static final int RESERVED_PART = 4;

    private final long max;
    private final BooleanSupplier severalDisks;

    /** The non-zero amount that each disk holds. This field and the next are guarded by {@code this}. */
    private final Map<@Nullable DiskId, Long> held = new HashMap<>();

    private long used;

    /** @param severalDisks false while there is only one, which may have everything */
    DiskBudget(long max, BooleanSupplier severalDisks) {
        this.max = max;
        this.severalDisks = severalDisks;
    }

    /** @param disk null for what concerns no disk in particular */
    synchronized boolean tryTake(@Nullable DiskId disk, long amount) {
        if (!allows(disk, amount)) {
            return false;
        }
        add(disk, amount);
        return true;
    }

    /** The same, unless less than a quarter of the whole would remain. A first taker always succeeds. */
    synchronized boolean tryTakeLeavingReserve(@Nullable DiskId disk, long amount) {
        return (used == 0 || max - used - amount >= max / RESERVED_PART) && tryTake(disk, amount);
    }

    /** Takes the amount from both budgets or from none. Budgets that are taken together are always named in the same order. */
    static boolean tryTake(DiskBudget first, DiskBudget second, @Nullable DiskId disk, long amount) {
        synchronized (first) {
            if (!first.allows(disk, amount) || !second.tryTake(disk, amount)) {
                return false;
            }
            first.add(disk, amount);
            return true;
        }
    }

    private boolean allows(@Nullable DiskId disk, long amount) {
        long left = max - used - amount;
        Long mine = held.get(disk);
        return left >= 0 && (!severalDisks.getAsBoolean() || mine == null || mine + amount <= left);
    }

    private void add(@Nullable DiskId disk, long amount) {
        used += amount;
        held.merge(disk, amount, Long::sum);
    }

    synchronized void giveBack(@Nullable DiskId disk, long amount) {
        used -= amount;
        held.computeIfPresent(disk, (key, before) -> before == amount ? null : before - amount);
    }

    synchronized long used() {
        return used;
    }
}
