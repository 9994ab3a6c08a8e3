/** Reed-Solomon codes and the layout of an extent in cells, without I/O. */
@NullMarked
package io.coffer.common.erasure;

import org.jspecify.annotations.NullMarked;
