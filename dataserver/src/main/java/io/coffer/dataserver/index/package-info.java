/**
 * Where each chunk is; rebuildable; the only user of RocksDB here.
 *
 * <p>May use: RocksDB.
 */
@NullMarked
package io.coffer.dataserver.index;

import org.jspecify.annotations.NullMarked;
