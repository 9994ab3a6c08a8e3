/** Prepares metadata from a backup for service, and compares them with the chunks on the disks. */
@NullMarked
package io.coffer.metaserver.restore;

import org.jspecify.annotations.NullMarked;
