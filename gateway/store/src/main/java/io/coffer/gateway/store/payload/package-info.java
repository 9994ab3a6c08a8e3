/**
 * Body streams: aws-chunked framing, digests and encryption.
 *
 * <p>May use: Conscrypt.
 */
@NullMarked
package io.coffer.gateway.store.payload;

import org.jspecify.annotations.NullMarked;
