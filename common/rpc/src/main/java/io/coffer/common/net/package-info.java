/**
 * The event loops that all roles of a process share.
 *
 * <p>May use: Netty, gRPC.
 */
@NullMarked
package io.coffer.common.net;

import org.jspecify.annotations.NullMarked;
