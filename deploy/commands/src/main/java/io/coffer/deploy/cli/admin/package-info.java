/**
 * The tree of the commands {@code coffer admin …}, which has a package for each group of its help.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin;

import org.jspecify.annotations.NullMarked;
