/** The switches by which a store speaks one provider's dialect or another, the profiles that set them, and how levels combine; pure, without I/O. */
@NullMarked
package io.coffer.gateway.core.switches;

import org.jspecify.annotations.NullMarked;
