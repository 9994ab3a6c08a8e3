/** The values, commands, queries and replies about buckets, their settings and their partitions. */
@NullMarked
package io.coffer.common.metadata.bucket;

import org.jspecify.annotations.NullMarked;
