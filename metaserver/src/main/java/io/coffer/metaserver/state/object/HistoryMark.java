package io.coffer.metaserver.state.object;

import org.jspecify.annotations.Nullable;

/**
 * The part of a version that a recovery window adds.
 *
 * @param arrivedMicros the time at which it joined the bucket, which differs from its date for a replica; 0 if that was before the window
 * @param original the {@link StoredVersion#identity} that it has taken over in a rollback; 0 if no rollback has written it
 * @param handedOn whether its bytes count for another version, as after an append, a rename or a rollback
 * @param previous its neighbour in a list of {@link SharingVersions}; null for none, as is {@code next}
 */
public record HistoryMark(
        long arrivedMicros,
        long original,
        boolean handedOn,
        @Nullable VersionPlace previous,
        @Nullable VersionPlace next) {
    public static final HistoryMark NONE = new HistoryMark(0, 0, false, null, null);

    static HistoryMark of(
            long arrivedMicros,
            long original,
            boolean handedOn,
            @Nullable VersionPlace previous,
            @Nullable VersionPlace next) {
        return arrivedMicros == 0 && original == 0 && !handedOn && previous == null && next == null
                ? NONE
                : new HistoryMark(arrivedMicros, original, handedOn, previous, next);
    }

    /** The mark of a new row, which is in no list yet. */
    static HistoryMark of(long arrivedMicros, long original) {
        return of(arrivedMicros, original, false, null, null);
    }

    boolean hasSharers() {
        return previous != null || next != null;
    }

    HistoryMark asHandedOn() {
        return withNext(next, true);
    }

    HistoryMark withPrevious(@Nullable VersionPlace other) {
        return of(arrivedMicros, original, handedOn, other, next);
    }

    HistoryMark withNext(@Nullable VersionPlace other, boolean isHandedOn) {
        return of(arrivedMicros, original, isHandedOn, previous, other);
    }
}
