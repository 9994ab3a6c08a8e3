/**
 * The rows, rules and queries of the change logs of buckets.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.change;

import org.jspecify.annotations.NullMarked;
