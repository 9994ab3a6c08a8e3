/**
 * The values, commands, queries and replies about encryption: seals, master keys and wrapping data keys anew.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.encryption;

import org.jspecify.annotations.NullMarked;
