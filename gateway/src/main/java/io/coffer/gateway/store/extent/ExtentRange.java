package io.coffer.gateway.store.extent;

import io.coffer.common.metadata.object.ExtentSlice;

/**
 * Bytes of an extent as they are stored; at most as many as a buffer holds.
 *
 * @param of any slice of the extent
 * @param position of the first byte in the extent, not in the slice
 */
public record ExtentRange(ExtentSlice of, long position, int length) {}
