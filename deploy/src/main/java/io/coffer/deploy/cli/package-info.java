/**
 * The commands that start or restore a server, the lazily built tree of all commands, and their line of progress.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli;

import org.jspecify.annotations.NullMarked;
