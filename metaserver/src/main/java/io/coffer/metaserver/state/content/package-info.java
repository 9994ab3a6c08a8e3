/**
 * The rows that say where the bytes of versions and parts are, the queue through which they are given back, and the rows of stand-ins.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.content;

import org.jspecify.annotations.NullMarked;
