/** The time that the metadata vouch for, whatever the clocks of the hosts say. */
@NullMarked
package io.coffer.common.metadata.clock;

import org.jspecify.annotations.NullMarked;
