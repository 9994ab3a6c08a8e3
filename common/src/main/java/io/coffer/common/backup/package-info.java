/**
 * Keeps backups of a cluster's metadata in a repository: each content once, encrypted, in a directory or any other place where contents
 * have names.
 *
 * <p>May use: protobuf, Bouncy Castle.
 */
@NullMarked
package io.coffer.common.backup;

import org.jspecify.annotations.NullMarked;
