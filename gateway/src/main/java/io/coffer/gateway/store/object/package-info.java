/** {@code ObjectService} and {@code BucketService}, through which every protocol reaches objects and buckets. */
@NullMarked
package io.coffer.gateway.store.object;

import org.jspecify.annotations.NullMarked;
