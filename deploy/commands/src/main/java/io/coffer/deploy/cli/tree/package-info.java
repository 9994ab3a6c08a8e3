/**
 * The tree of all commands, with its help pages, its completion in shells, and its explanations of mistakes.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.tree;

import org.jspecify.annotations.NullMarked;
