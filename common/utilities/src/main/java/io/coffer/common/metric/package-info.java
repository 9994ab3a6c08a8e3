/** Counters and gauges, declared by the class that counts them. */
@NullMarked
package io.coffer.common.metric;

import org.jspecify.annotations.NullMarked;
