/**
 * The values, commands, queries and replies about encryption: wrapped data keys (seals), master keys and rewrapping.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.encryption;

import org.jspecify.annotations.NullMarked;
