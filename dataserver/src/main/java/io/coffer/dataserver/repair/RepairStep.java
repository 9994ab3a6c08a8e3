package io.coffer.dataserver.repair;

import java.time.Duration;

/** A bounded unit of repair work. It may stop at any point, because unfinished work is found again. */
@FunctionalInterface
public interface RepairStep {
    /** Runs one step, and returns the delay before the next. */
    Duration step() throws InterruptedException;
}
