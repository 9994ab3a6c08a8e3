/**
 * The values, commands, queries and replies about tenants, users, groups, roles, managed policies, identity providers and their keys.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.identity;

import org.jspecify.annotations.NullMarked;
