/** Body streams: aws-chunked, digests, encryption, cutting into extents. */
@NullMarked
package io.coffer.gateway.store.payload;

import org.jspecify.annotations.NullMarked;
