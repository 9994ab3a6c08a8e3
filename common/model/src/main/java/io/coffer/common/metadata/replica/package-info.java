/**
 * The commands and queries by which versions arrive from other stores, and the rules by which they leave.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.replica;

import org.jspecify.annotations.NullMarked;
