/** Placement: pure functions that choose the disks for new volumes and new members. */
@NullMarked
package io.coffer.common.placement;

import org.jspecify.annotations.NullMarked;
