/**
 * The settings of shares, and the service that runs the mount, Samba and NFS-Ganesha for them.
 *
 * <p>May use: AWS SDK, Jackson, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.share;

import org.jspecify.annotations.NullMarked;
