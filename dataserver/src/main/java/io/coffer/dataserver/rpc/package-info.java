/**
 * Chunk services over the framed protocol: admission, deadlines, conversion.
 *
 * <p>May use: Netty, protobuf.
 */
@NullMarked
package io.coffer.dataserver.rpc;

import org.jspecify.annotations.NullMarked;
