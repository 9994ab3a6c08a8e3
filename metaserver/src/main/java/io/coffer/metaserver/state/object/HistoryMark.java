package io.coffer.metaserver.state.object;

/**
 * The part of a version that a recovery window adds.
 *
 * @param arrivedMicros the time at which it joined the bucket, which differs from its date for a replica; 0 if that was before the window
 * @param original the {@link StoredVersion#identity} that it has taken over in a rollback; 0 if no rollback has written it
 * @param handedOn whether it is a kept version whose bytes count for a version that outlives it, as after an append or a rename
 */
public record HistoryMark(long arrivedMicros, long original, boolean handedOn) {
    public static final HistoryMark NONE = new HistoryMark(0, 0, false);

    static HistoryMark of(long arrivedMicros, long original, boolean handedOn) {
        return arrivedMicros == 0 && original == 0 && !handedOn
                ? NONE
                : new HistoryMark(arrivedMicros, original, handedOn);
    }

    HistoryMark asHandedOn() {
        return new HistoryMark(arrivedMicros, original, true);
    }
}
