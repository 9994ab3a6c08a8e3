/**
 * The rows, rules and queries of the search indexes of buckets.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.search;

import org.jspecify.annotations.NullMarked;
