/**
 * The commands {@code coffer admin …}: a client of the admin interface.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin;

import org.jspecify.annotations.NullMarked;
