/**
 * The commands, queries and replies that move stored bytes into new extents, for conversions and packing.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.rewrite;

import org.jspecify.annotations.NullMarked;
