/**
 * The backups that operators ask for, once or by a schedule, and how far they are, as the system group keeps them.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.backup.job;

import org.jspecify.annotations.NullMarked;
