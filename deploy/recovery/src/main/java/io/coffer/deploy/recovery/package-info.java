/**
 * Brings a cluster back that has lost most of its metaservers: from a surviving one, from its data disks, or from an outside backup.
 *
 * <p>May use: gRPC.
 */
@NullMarked
package io.coffer.deploy.recovery;

import org.jspecify.annotations.NullMarked;
