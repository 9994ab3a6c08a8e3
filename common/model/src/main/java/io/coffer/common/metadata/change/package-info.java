/**
 * The values, commands, queries and replies about the change logs of buckets and their consumers.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.change;

import org.jspecify.annotations.NullMarked;
