package io.coffer.common.metadata.bucket;

/**
 * The last change of a bucket's protection policy.
 *
 * @param millis its time, which rises with each change; 0 if the bucket has its first policy
 * @param converting whether any object may still have an earlier layout
 */
public record PolicyChange(long millis, boolean converting) {
    public static final PolicyChange NONE = new PolicyChange(0, false);
}
