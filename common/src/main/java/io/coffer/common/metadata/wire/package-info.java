/**
 * Finds the record that a message of the Raft log or of the network stands for.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.wire;

import org.jspecify.annotations.NullMarked;
