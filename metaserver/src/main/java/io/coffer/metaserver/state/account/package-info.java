/**
 * The rows, rules and queries of accounts and access keys.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.account;

import org.jspecify.annotations.NullMarked;
