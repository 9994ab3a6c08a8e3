/** Chooses the volume to write and the copy to read, and admits the writes of background work, without I/O. */
@NullMarked
package io.coffer.gateway.store.placement;

import org.jspecify.annotations.NullMarked;
