/**
 * The only user of Ratis: groups, proposals, snapshots.
 *
 * <p>May use: Ratis, protobuf, java.nio.file.
 */
@NullMarked
package io.coffer.metaserver.consensus;

import org.jspecify.annotations.NullMarked;
