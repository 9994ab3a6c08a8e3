/**
 * The values, commands, queries and replies about objects and their versions.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.object;

import org.jspecify.annotations.NullMarked;
