/**
 * The parts that several groups of commands share: lazily added subcommands, the line of progress, and the options of backups.
 *
 * <p>May use: picocli.
 */
@NullMarked
package io.coffer.deploy.cli.shared;

import org.jspecify.annotations.NullMarked;
