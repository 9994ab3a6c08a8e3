/**
 * The rows, rules and queries of objects and their versions.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.object;

import org.jspecify.annotations.NullMarked;
