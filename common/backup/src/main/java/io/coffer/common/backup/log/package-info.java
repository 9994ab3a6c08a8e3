/**
 * The committed logs of the metadata groups in a backup on the data disks, which bring its images up to date.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.backup.log;

import org.jspecify.annotations.NullMarked;
