/**
 * Compares a file of tenants, accounts, identities, buckets and limits with a store, and makes the missing changes as a client of its APIs.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.deploy.declared;

import org.jspecify.annotations.NullMarked;
