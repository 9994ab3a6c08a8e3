/**
 * The values, commands, queries and replies about buckets, their settings and their partitions.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.bucket;

import org.jspecify.annotations.NullMarked;
