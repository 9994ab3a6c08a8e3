/**
 * The key store, whose keys wrap data keys, and the encryption key that protects it.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.store.kms;

import org.jspecify.annotations.NullMarked;
