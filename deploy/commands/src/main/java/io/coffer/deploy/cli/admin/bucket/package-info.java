/**
 * The admin commands that manage buckets, and roll them back.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.bucket;

import org.jspecify.annotations.NullMarked;
