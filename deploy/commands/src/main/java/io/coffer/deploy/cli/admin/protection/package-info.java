/**
 * The admin commands that protect and repair data.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.protection;

import org.jspecify.annotations.NullMarked;
