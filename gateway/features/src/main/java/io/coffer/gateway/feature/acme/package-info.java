/**
 * Orders and renews certificates by ACME, once for the whole cluster, and keeps each gateway's view of them current.
 *
 * <p>May use: acme4j, AWS SDK, Jackson.
 */
@NullMarked
package io.coffer.gateway.feature.acme;

import org.jspecify.annotations.NullMarked;
