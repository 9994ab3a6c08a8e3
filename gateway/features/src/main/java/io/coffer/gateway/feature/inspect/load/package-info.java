/** Ranks the clients, buckets and disks of the last minute, and finds the cause of requests that stay slow. */
@NullMarked
package io.coffer.gateway.feature.inspect.load;

import org.jspecify.annotations.NullMarked;
