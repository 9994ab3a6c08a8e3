/**
 * The shared parts of conversions to and from protobuf messages: identifiers, byte fields, parsing, and the codecs that are derived from records.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.codec;

import org.jspecify.annotations.NullMarked;
