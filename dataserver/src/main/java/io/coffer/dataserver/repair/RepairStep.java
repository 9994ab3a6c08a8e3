package io.coffer.dataserver.repair;

import java.time.Duration;

/** A bounded unit of repair work. It may stop at any point, because unfinished work is found again. */
public interface RepairStep {
    /** Whether a step might do anything now or after its delay. It waits neither for a disk nor for another node. */
    boolean hasWork();

    /** Runs one step, and returns the delay before the next. */
    Duration step() throws InterruptedException;
}
