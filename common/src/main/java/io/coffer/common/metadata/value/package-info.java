/** Named values of the system group, which are changed by compare-and-set. */
@NullMarked
package io.coffer.common.metadata.value;

import org.jspecify.annotations.NullMarked;
