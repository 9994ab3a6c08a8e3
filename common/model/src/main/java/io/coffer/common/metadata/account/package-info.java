/**
 * The values, commands, queries and replies about accounts and access keys.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.account;

import org.jspecify.annotations.NullMarked;
