package io.coffer.common.cluster;

import io.coffer.common.id.VolumeId;

/**
 * The progress of a member that is catching up.
 *
 * @param copiedBytes the bytes that the running comparison has copied
 * @param leftBytes the bytes that are still missing, or {@link #UNKNOWN}
 */
public record MemberProgress(VolumeId volume, int index, long copiedBytes, long leftBytes) {
    /** The missing bytes have not been counted yet. */
    public static final long UNKNOWN = -1;
}
