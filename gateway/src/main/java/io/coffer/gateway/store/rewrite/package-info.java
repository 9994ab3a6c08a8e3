/** The background jobs that rewrite stored bytes into new extents: the conversion of buckets, and the packing of small objects. */
@NullMarked
package io.coffer.gateway.store.rewrite;

import org.jspecify.annotations.NullMarked;
