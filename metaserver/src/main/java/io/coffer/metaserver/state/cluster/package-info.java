/**
 * The rows, rules and queries of the cluster map, the cluster's version, join tokens and named values.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.cluster;

import org.jspecify.annotations.NullMarked;
