/**
 * HTTP framing, TLS, back-pressure; the gateway's only user of Netty.
 *
 * <p>May use: Netty, Bouncy Castle, java.nio.file.
 */
@NullMarked
package io.coffer.gateway.core.http;

import org.jspecify.annotations.NullMarked;
