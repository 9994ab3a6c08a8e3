/**
 * The admin commands that guard against stolen keys.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.safeguard;

import org.jspecify.annotations.NullMarked;
