/**
 * The values, commands, queries and replies about quotas and the allowances of bucket groups.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.quota;

import org.jspecify.annotations.NullMarked;
