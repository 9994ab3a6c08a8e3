/**
 * The values, commands, queries and replies about giving back the bytes of removed versions and parts.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.reclaim;

import org.jspecify.annotations.NullMarked;
