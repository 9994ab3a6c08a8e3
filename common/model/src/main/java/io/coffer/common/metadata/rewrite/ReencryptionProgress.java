package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;

/**
 * The progress of encrypting old objects again after a renewal, in one bucket group or in the whole store.
 *
 * @param renewalMillis the end of the renewal for which it was requested; 0 if it was not requested
 * @param finishedMillis the time since which the drives have no run with an exposed data key; 0 while they may
 * @param doneBytes the part of {@code totalBytes} that the walks have passed
 * @param totalBytes an estimate: the present size of the buckets
 * @param tierBytes the bytes with exposed data keys that the walks have found in remote tiers, and that are still there
 * @param problem the reason why some work does not advance; empty if there is none
 */
public record ReencryptionProgress(
        long renewalMillis, long finishedMillis, long doneBytes, long totalBytes, long tierBytes, String problem)
        implements Reply {
    public static final ReencryptionProgress NOT_ASKED = new ReencryptionProgress(0, 0, 0, 0, 0, "");

    /** The progress of two groups together. */
    public ReencryptionProgress plus(ReencryptionProgress other) {
        return new ReencryptionProgress(
                renewalMillis,
                finishedMillis == 0 || other.finishedMillis == 0 ? 0 : Math.max(finishedMillis, other.finishedMillis),
                doneBytes + other.doneBytes,
                totalBytes + other.totalBytes,
                tierBytes + other.tierBytes,
                problem.isEmpty() ? other.problem : problem);
    }
}
