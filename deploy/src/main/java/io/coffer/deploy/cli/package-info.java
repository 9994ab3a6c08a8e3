/**
 * The commands that start or restore a server, and the lazily built tree of all commands.
 *
 * <p>May use: picocli.
 */
@NullMarked
package io.coffer.deploy.cli;

import org.jspecify.annotations.NullMarked;
