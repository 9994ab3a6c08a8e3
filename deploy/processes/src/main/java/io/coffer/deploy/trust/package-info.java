/**
 * The file of a host with the roots that clients trust.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.deploy.trust;

import org.jspecify.annotations.NullMarked;
