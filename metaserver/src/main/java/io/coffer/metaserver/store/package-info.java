/**
 * The only user of RocksDB here: column families, typed tables, one atomic batch.
 *
 * <p>May use: RocksDB, protobuf.
 */
@NullMarked
package io.coffer.metaserver.store;

import org.jspecify.annotations.NullMarked;
