/** Writes and reads extents as copies or erasure codes, whichever members fail, and codes those that were kept as copies. */
@NullMarked
package io.coffer.gateway.store.extent;

import org.jspecify.annotations.NullMarked;
