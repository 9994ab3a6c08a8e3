/**
 * The admin commands that work with other stores.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.remote;

import org.jspecify.annotations.NullMarked;
