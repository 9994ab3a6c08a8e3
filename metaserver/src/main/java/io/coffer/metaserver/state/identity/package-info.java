/**
 * The rows, rules and queries of tenants, users, groups, roles, managed policies, identity providers and their keys.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.identity;

import org.jspecify.annotations.NullMarked;
