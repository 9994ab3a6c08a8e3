/** Repair: copies or rebuilds from other nodes what this node should have and lacks, and deletes what has moved away. */
@NullMarked
package io.coffer.dataserver.repair;

import org.jspecify.annotations.NullMarked;
