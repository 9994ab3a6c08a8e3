/**
 * The command, query and reply about temporarily replicated extents (stand-ins).
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.standin;

import org.jspecify.annotations.NullMarked;
