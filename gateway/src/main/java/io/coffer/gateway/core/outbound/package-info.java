/**
 * Connections to identity providers and webhooks, kept out of the networks that are forbidden to them.
 *
 * <p>May use: java.nio.file.
 */
@NullMarked
package io.coffer.gateway.core.outbound;

import org.jspecify.annotations.NullMarked;
