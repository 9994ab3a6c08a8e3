/** Checks metadata and chunks against each other, a page at a time, and reports unhealthy objects. */
@NullMarked
package io.coffer.gateway.feature.verify;

import org.jspecify.annotations.NullMarked;
