/**
 * The client of the chunk transport, for the chunk stores of other nodes.
 *
 * <p>May use: Netty, protobuf.
 */
@NullMarked
package io.coffer.common.chunk.remote;

import org.jspecify.annotations.NullMarked;
