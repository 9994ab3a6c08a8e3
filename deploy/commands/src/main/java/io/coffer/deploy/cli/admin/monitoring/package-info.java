/**
 * The admin commands that watch and troubleshoot a store.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.admin.monitoring;

import org.jspecify.annotations.NullMarked;
