/**
 * The commands that start or restore a server.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.server;

import org.jspecify.annotations.NullMarked;
