/**
 * Backups in directories and in buckets of any S3 endpoint, the sources of a restore, and what a backup keeps about hosts.
 *
 * <p>May use: AWS SDK.
 */
@NullMarked
package io.coffer.deploy.backup;

import org.jspecify.annotations.NullMarked;
