/**
 * The drives and sensors of a host, as its dataserver reports them.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.hardware;

import org.jspecify.annotations.NullMarked;
