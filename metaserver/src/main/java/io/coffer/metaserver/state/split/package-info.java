/**
 * The rules by which a bucket group counts a cut, forks and drops the keys of the other side, and by which the system group records a split.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.split;

import org.jspecify.annotations.NullMarked;
