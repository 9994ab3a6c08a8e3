/**
 * A process of a cluster: it joins, runs one role, registers and stops.
 *
 * <p>May use: gRPC.
 */
@NullMarked
package io.coffer.deploy.node;

import org.jspecify.annotations.NullMarked;
