/**
 * The keys that wrap data keys: the key store, and the root key that nothing is kept without.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.store.kms;

import org.jspecify.annotations.NullMarked;
