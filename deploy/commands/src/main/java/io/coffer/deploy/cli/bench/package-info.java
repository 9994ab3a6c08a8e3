/**
 * A load generator for any S3 endpoint, and checks of a host's disks and network.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.bench;

import org.jspecify.annotations.NullMarked;
