/** Blocking calls to the system group, and its named values, which are changed by compare-and-set. */
@NullMarked
package io.coffer.common.metadata.value;

import org.jspecify.annotations.NullMarked;
