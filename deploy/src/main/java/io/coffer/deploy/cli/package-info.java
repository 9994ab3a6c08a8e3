/**
 * Builds as much of the tree of commands as a command line needs.
 *
 * <p>May use: picocli.
 */
@NullMarked
package io.coffer.deploy.cli;

import org.jspecify.annotations.NullMarked;
