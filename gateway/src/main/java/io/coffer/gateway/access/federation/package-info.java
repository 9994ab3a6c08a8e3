/**
 * People whom others vouch for: OpenID providers, an LDAP directory and client certificates, and the users that they become.
 *
 * <p>May use: Nimbus JOSE, UnboundID.
 */
@NullMarked
package io.coffer.gateway.access.federation;

import org.jspecify.annotations.NullMarked;
