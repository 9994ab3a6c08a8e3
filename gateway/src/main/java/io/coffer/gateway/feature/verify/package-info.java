/** Proves metadata and chunks against each other, a page at a time, and names the objects that are not whole. */
@NullMarked
package io.coffer.gateway.feature.verify;

import org.jspecify.annotations.NullMarked;
