/** Encodes and decodes the stored formats of a disk, without I/O. */
@NullMarked
package io.coffer.dataserver.format;

import org.jspecify.annotations.NullMarked;
