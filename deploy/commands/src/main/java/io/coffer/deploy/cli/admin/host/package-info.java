/**
 * The admin commands that manage hosts and disks, and upgrade them.
 *
 * <p>May use: picocli, Jackson, java.nio.file.
 */
@NullMarked
package io.coffer.deploy.cli.admin.host;

import org.jspecify.annotations.NullMarked;
