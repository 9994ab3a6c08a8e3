/** Lists the secrets that an intruder may know and that a renewal cannot replace. */
@NullMarked
package io.coffer.gateway.feature.exposure;

import org.jspecify.annotations.NullMarked;
