/** Storage classes, remote tiers and restores. */
@NullMarked
package io.coffer.it.tier;

import org.jspecify.annotations.NullMarked;
