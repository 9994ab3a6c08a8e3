/**
 * The admin commands that limit and bill usage.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.usage;

import org.jspecify.annotations.NullMarked;
