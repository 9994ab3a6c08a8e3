/** Repair on a dataserver: copies or rebuilds missing chunks from other nodes, and deletes the chunks of volumes that have moved away. */
@NullMarked
package io.coffer.dataserver.repair;

import org.jspecify.annotations.NullMarked;
