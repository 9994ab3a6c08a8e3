/**
 * Wires the servers into processes: configuration, start, readiness, stop.
 *
 * <p>May use: picocli.
 */
@NullMarked
package io.coffer.deploy.server;

import org.jspecify.annotations.NullMarked;
