/** Writes the backup of the metadata to the data disks, and copies the images of groups for any backup. {@code restore} reads them back. */
@NullMarked
package io.coffer.metaserver.backup;

import org.jspecify.annotations.NullMarked;
