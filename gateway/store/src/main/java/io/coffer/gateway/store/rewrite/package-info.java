/** The background jobs that rewrite stored bytes into new extents: conversions, packing, the encryption of old objects, and the moves, restores and upkeep of storage classes. */
@NullMarked
package io.coffer.gateway.store.rewrite;

import org.jspecify.annotations.NullMarked;
