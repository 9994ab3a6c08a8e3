/**
 * The commands, queries and values by which a bucket group forks and its partitions are cut.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.split;

import org.jspecify.annotations.NullMarked;
