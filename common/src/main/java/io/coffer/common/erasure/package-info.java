/** Reed-Solomon codes, and how an extent is cut into the cells that they code; pure, without I/O. */
@NullMarked
package io.coffer.common.erasure;

import org.jspecify.annotations.NullMarked;
