/**
 * The FUSE file system through which Samba and NFS-Ganesha read and write buckets.
 *
 * <p>May use: AWS SDK, Caffeine, RocksDB, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.mount;

import org.jspecify.annotations.NullMarked;
