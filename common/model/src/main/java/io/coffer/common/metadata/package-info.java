/**
 * The base types of commands, queries and replies, and the client interface for them. Each subject has a package below.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata;

import org.jspecify.annotations.NullMarked;
