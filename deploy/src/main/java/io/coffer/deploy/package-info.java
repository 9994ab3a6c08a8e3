/**
 * The launcher: wires the servers into processes, and the command line.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy;

import org.jspecify.annotations.NullMarked;
