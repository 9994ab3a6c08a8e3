/**
 * The generated protobuf messages and gRPC stubs.
 *
 * <p>May use: protobuf, gRPC.
 */
@NullMarked
package io.coffer.proto;

import org.jspecify.annotations.NullMarked;
