/**
 * Renews the secrets of a store: the stored state of a renewal, its steps, and the part that each node takes in them.
 *
 * <p>May use: gRPC, protobuf.
 */
@NullMarked
package io.coffer.common.renewal;

import org.jspecify.annotations.NullMarked;
