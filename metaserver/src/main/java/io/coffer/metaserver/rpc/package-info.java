/**
 * gRPC services: check shape, convert, call; no decisions.
 *
 * <p>May use: gRPC, protobuf.
 */
@NullMarked
package io.coffer.metaserver.rpc;

import org.jspecify.annotations.NullMarked;
