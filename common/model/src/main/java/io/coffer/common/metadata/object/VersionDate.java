package io.coffer.common.metadata.object;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The date of a version, as conditions compare it. A rollback takes the date of a key backwards, so a date between the restored one and the rollback
 * belongs to replaced content. The arguments are seconds since 1970.
 *
 * @param restoration null unless a rollback has restored the version
 */
public record VersionDate(long millis, @Nullable Restoration restoration) {
    private static final long MILLIS_PER_SECOND = 1000;

    public static VersionDate of(long millis) {
        return new VersionDate(millis, null);
    }

    public long seconds() {
        return Math.floorDiv(millis, MILLIS_PER_SECOND);
    }

    /** Evaluates {@code If-Unmodified-Since}, which must hold for the version's own date. */
    public boolean isUnmodifiedSince(long since) {
        return restoration == null
                ? seconds() <= since
                : since == seconds() || since > TimeUnit.MICROSECONDS.toSeconds(restoration.micros());
    }

    /** Evaluates {@code If-Modified-Since}. In doubt the version counts as modified, which only costs a download. */
    public boolean isModifiedSince(long since) {
        return since == seconds() ? !identifies(since) : !isUnmodifiedSince(since);
    }

    /** Whether a copy with this date has the bytes of the version. */
    public boolean identifies(long ofCopy) {
        return ofCopy == seconds() && (restoration == null || !restoration.sharesSecond());
    }
}
