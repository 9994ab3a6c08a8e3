/** The rows, rules and queries of buckets, their settings and their partitions. */
@NullMarked
package io.coffer.metaserver.state.bucket;

import org.jspecify.annotations.NullMarked;
