/**
 * The commands, queries and replies that move stored bytes into new extents, for conversions, packing and the encryption of old objects.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.rewrite;

import org.jspecify.annotations.NullMarked;
