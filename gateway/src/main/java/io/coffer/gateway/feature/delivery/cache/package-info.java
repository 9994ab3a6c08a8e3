/** Keeps what visitors ask for in memory and on disk, under names that never stand for other bytes. */
@NullMarked
package io.coffer.gateway.feature.delivery.cache;

import org.jspecify.annotations.NullMarked;
