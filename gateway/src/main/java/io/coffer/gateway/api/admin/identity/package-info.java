/**
 * The admin routes for tenants, accounts, users, groups, roles, policies and access keys.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.api.admin.identity;

import org.jspecify.annotations.NullMarked;
