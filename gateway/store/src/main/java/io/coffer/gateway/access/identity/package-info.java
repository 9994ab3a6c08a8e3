/**
 * The services through which every protocol manages tenants, accounts, users, groups, roles, policies, keys, passwords and sessions.
 *
 * <p>May use: MINA SSHD.
 */
@NullMarked
package io.coffer.gateway.access.identity;

import org.jspecify.annotations.NullMarked;
