/**
 * Decodes the messages of the Raft log and of the network into records.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.wire;

import org.jspecify.annotations.NullMarked;
