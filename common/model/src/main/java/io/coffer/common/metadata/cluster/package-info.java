/**
 * The values, commands, queries and replies about nodes, disks, volumes, join tokens and named values of the cluster.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.cluster;

import org.jspecify.annotations.NullMarked;
