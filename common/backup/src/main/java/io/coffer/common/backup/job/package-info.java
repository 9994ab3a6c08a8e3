/**
 * The requested and scheduled backups and their progress, as the system group stores them.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.backup.job;

import org.jspecify.annotations.NullMarked;
