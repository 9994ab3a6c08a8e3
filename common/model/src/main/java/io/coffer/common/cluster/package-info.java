/**
 * The cluster map: nodes, disks, volumes and their members.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.cluster;

import org.jspecify.annotations.NullMarked;
