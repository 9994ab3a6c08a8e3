/**
 * The values, command, queries and replies of searches and of the search indexes of buckets.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.search;

import org.jspecify.annotations.NullMarked;
