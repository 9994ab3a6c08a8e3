/**
 * The frames, lanes, limits and messages of the chunk transport.
 *
 * <p>May use: Netty, protobuf.
 */
@NullMarked
package io.coffer.common.chunk.wire;

import org.jspecify.annotations.NullMarked;
