package io.coffer.common.job;

/** A bounded piece of a job's work. It may fail at any point, so a later step must find the work that remains. */
@FunctionalInterface
public interface Step {
    /** A checked exception is an expected failure, and an unchecked one is logged as a bug. The job continues after both. */
    Progress run() throws Exception;

    /** The result of a step. */
    enum Progress {
        /** The current pass has more work. */
        MORE,
        /** The pass is complete. */
        DONE
    }
}
