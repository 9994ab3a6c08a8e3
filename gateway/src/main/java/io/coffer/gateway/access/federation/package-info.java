/**
 * Logins through OpenID providers, an LDAP directory and client certificates, and the resulting federated users.
 *
 * <p>May use: Nimbus JOSE, UnboundID.
 */
@NullMarked
package io.coffer.gateway.access.federation;

import org.jspecify.annotations.NullMarked;
