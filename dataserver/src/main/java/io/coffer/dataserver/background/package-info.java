/** Scrubbing and compaction within a budget, and the node's registration in the cluster. */
@NullMarked
package io.coffer.dataserver.background;

import org.jspecify.annotations.NullMarked;
