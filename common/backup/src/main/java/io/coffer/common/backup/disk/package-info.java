/**
 * The keys, the state and the seed of the metadata backup that a cluster keeps on its data disks.
 *
 * <p>May use: protobuf, Bouncy Castle.
 */
@NullMarked
package io.coffer.common.backup.disk;

import org.jspecify.annotations.NullMarked;
