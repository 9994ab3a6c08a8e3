/**
 * The values, commands, queries and replies about hourly usage records.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.usage;

import org.jspecify.annotations.NullMarked;
