/**
 * Channels, TLS, deadlines.
 *
 * <p>May use: gRPC, protobuf, Bouncy Castle, Netty.
 */
@NullMarked
package io.coffer.common.rpc;

import org.jspecify.annotations.NullMarked;
