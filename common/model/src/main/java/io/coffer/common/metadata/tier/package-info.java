/**
 * The definitions of storage classes, and the commands, queries and replies of transitions and restores.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.tier;

import org.jspecify.annotations.NullMarked;
