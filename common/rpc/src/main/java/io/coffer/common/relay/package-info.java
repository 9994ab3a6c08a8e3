/**
 * Questions that gateways and metaservers ask other nodes, which the metaservers pass on.
 *
 * <p>May use: gRPC, protobuf.
 */
@NullMarked
package io.coffer.common.relay;

import org.jspecify.annotations.NullMarked;
