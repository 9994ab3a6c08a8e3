/**
 * The admin commands that grant access.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.access;

import org.jspecify.annotations.NullMarked;
