/**
 * The rows that locate the bytes of versions and parts, the reclaim queue, and the rows of temporarily replicated extents.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.content;

import org.jspecify.annotations.NullMarked;
