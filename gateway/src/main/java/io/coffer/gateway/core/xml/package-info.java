/**
 * Wire documents as records with the only XML codec.
 *
 * <p>May use: Jackson.
 */
@NullMarked
package io.coffer.gateway.core.xml;

import org.jspecify.annotations.NullMarked;
