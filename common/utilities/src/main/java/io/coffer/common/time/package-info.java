/**
 * The clocks for the time of day and for elapsed time.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.common.time;

import org.jspecify.annotations.NullMarked;
