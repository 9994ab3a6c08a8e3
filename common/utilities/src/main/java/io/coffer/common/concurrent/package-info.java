/** Threads that a simulation can replace, pools and timers that cost nothing while idle, and waits with approximate deadlines. */
@NullMarked
package io.coffer.common.concurrent;

import org.jspecify.annotations.NullMarked;
