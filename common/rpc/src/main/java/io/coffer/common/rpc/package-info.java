/**
 * The channels, mutual TLS, certificates and deadlines of calls between nodes.
 *
 * <p>May use: gRPC, protobuf, Bouncy Castle, Netty.
 */
@NullMarked
package io.coffer.common.rpc;

import org.jspecify.annotations.NullMarked;
