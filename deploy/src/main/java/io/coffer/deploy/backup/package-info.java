/**
 * Makes backups and reads them for a restore, in directories and in buckets of any S3 endpoint.
 *
 * <p>May use: AWS SDK, picocli.
 */
@NullMarked
package io.coffer.deploy.backup;

import org.jspecify.annotations.NullMarked;
