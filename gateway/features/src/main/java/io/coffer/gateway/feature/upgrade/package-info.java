/** Finds the obstacles to a rolling upgrade, and the policies whose meaning release 0.4.0 has changed. */
@NullMarked
package io.coffer.gateway.feature.upgrade;

import org.jspecify.annotations.NullMarked;
