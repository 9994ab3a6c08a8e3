/**
 * A load generator for any S3 endpoint.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.bench;

import org.jspecify.annotations.NullMarked;
