/**
 * Connections to identity providers, webhooks and other S3 stores, kept out of the networks that are forbidden to them.
 *
 * <p>May use: AWS SDK.
 */
@NullMarked
package io.coffer.gateway.core.outbound;

import org.jspecify.annotations.NullMarked;
