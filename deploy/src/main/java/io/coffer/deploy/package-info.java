/**
 * The entry point of the {@code coffer} command, and the training run for its start-up cache.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy;

import org.jspecify.annotations.NullMarked;
