package io.coffer.gateway.store.extent;

import io.coffer.common.metadata.object.ExtentSlice;

/**
 * A range of an extent's stored bytes that fits into one buffer.
 *
 * @param of any slice of the extent
 * @param position the position of the first byte in the extent, not in the slice
 */
public record ExtentRange(ExtentSlice of, long position, int length) {}
