/**
 * The entry point of the {@code coffer} command, and the programs that prepare its start-up cache.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy;

import org.jspecify.annotations.NullMarked;
