/**
 * The command that undoes an attack with the ordinary calls of the admin API.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.attack;

import org.jspecify.annotations.NullMarked;
