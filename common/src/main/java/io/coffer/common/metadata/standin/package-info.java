/**
 * The command, query and reply about stand-ins: extents that are kept as copies until a gateway has coded them.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.standin;

import org.jspecify.annotations.NullMarked;
