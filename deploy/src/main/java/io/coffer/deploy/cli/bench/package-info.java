/**
 * A load generator for any S3 endpoint.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.cli.bench;

import org.jspecify.annotations.NullMarked;
