/**
 * Stores backups of a cluster's metadata in a backup location, deduplicated and encrypted.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.backup;

import org.jspecify.annotations.NullMarked;
