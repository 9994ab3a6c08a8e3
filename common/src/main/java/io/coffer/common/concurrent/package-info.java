/** Threads that a simulation can replace, and waits with approximate deadlines. */
@NullMarked
package io.coffer.common.concurrent;

import org.jspecify.annotations.NullMarked;
