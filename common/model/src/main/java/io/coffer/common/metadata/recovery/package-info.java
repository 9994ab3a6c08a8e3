/**
 * The values, commands, queries and replies of recovery windows, views and rollbacks.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.recovery;

import org.jspecify.annotations.NullMarked;
