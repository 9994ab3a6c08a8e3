/** Appends, commits, reads, verifies and deletes chunks. */
@NullMarked
package io.coffer.dataserver.chunk;

import org.jspecify.annotations.NullMarked;
