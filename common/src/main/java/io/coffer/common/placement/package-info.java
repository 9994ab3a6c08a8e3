/** Pure choice of the disks that new volumes and new members go to. */
@NullMarked
package io.coffer.common.placement;

import org.jspecify.annotations.NullMarked;
