/**
 * The values, command, queries and reply about rate limits.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.rate;

import org.jspecify.annotations.NullMarked;
