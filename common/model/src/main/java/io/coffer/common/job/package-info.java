/** The scheduler of background jobs, with their ownership, pauses, cursors and status reports. */
@NullMarked
package io.coffer.common.job;

import org.jspecify.annotations.NullMarked;
