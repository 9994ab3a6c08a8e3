/** Begins a renewal of the secrets of the store, and follows its progress. */
@NullMarked
package io.coffer.gateway.feature.renewal;

import org.jspecify.annotations.NullMarked;
