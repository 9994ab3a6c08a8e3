/** The clocks for the time of day and for elapsed time. */
@NullMarked
package io.coffer.common.time;

import org.jspecify.annotations.NullMarked;
