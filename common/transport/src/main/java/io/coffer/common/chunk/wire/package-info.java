/**
 * The frames, lanes, limits and messages of the chunk transport.
 *
 * <p>May use: Netty, protobuf, java.nio.file.
 */
@NullMarked
package io.coffer.common.chunk.wire;

import org.jspecify.annotations.NullMarked;
