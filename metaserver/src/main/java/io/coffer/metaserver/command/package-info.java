/**
 * Collects commands into batches, and encodes them as entries of the Raft log.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.command;

import org.jspecify.annotations.NullMarked;
