/**
 * Wiring by constructor calls, configuration.
 *
 * <p>May use: gRPC.
 */
@NullMarked
package io.coffer.metaserver;

import org.jspecify.annotations.NullMarked;
