/**
 * The rebuildable index of chunk locations; the dataserver's only user of RocksDB.
 *
 * <p>May use: RocksDB.
 */
@NullMarked
package io.coffer.dataserver.index;

import org.jspecify.annotations.NullMarked;
