/**
 * The programs that the build runs to train the class cache and to prepare the libraries of a release.
 *
 * <p>May use: picocli, Jackson.
 */
@NullMarked
package io.coffer.deploy.packaging;

import org.jspecify.annotations.NullMarked;
