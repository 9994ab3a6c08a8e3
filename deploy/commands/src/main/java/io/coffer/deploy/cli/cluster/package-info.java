/**
 * A cluster of separate processes on this host, started and stopped by one command.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.cluster;

import org.jspecify.annotations.NullMarked;
