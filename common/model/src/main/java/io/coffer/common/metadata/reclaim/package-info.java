/**
 * The values, commands, queries and replies about reclaiming the space of removed versions and parts.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.reclaim;

import org.jspecify.annotations.NullMarked;
