/**
 * The rows, rules and queries of buckets, their settings and their partitions.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.bucket;

import org.jspecify.annotations.NullMarked;
