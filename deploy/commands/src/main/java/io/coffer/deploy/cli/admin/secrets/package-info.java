/**
 * The commands that replace secrets after a break-in.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.secrets;

import org.jspecify.annotations.NullMarked;
