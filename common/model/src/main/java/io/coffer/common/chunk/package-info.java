/** The interface of a dataserver, which writes, reads, verifies and deletes the chunks of a disk. */
@NullMarked
package io.coffer.common.chunk;

import org.jspecify.annotations.NullMarked;
