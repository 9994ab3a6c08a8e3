/**
 * What commands, queries and replies are, and the client interface that carries them; each subject has a package below.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata;

import org.jspecify.annotations.NullMarked;
