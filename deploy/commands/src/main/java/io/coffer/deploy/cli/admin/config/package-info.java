/**
 * The admin commands that configure a store.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.config;

import org.jspecify.annotations.NullMarked;
