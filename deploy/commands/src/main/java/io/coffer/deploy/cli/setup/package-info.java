/**
 * The commands {@code coffer setup}, {@code coffer join}, {@code coffer disk}, {@code coffer restart} and {@code coffer migrate}, which check a host, prepare its disks and its store, and configure and start its service.
 *
 * <p>May use: picocli, Jackson, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.cli.setup;

import org.jspecify.annotations.NullMarked;
