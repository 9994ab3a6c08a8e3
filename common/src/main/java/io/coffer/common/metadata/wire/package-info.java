/** Finds the record that a message of the Raft log or of the network stands for. */
@NullMarked
package io.coffer.common.metadata.wire;

import org.jspecify.annotations.NullMarked;
