/**
 * The commands {@code coffer setup}, {@code coffer join}, {@code coffer disk} and {@code coffer restart}, which check a host, prepare its disks, and configure and start its service.
 *
 * <p>May use: picocli, Jackson, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.cli.setup;

import org.jspecify.annotations.NullMarked;
