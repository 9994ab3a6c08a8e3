/**
 * The values, commands, queries and replies about multipart uploads and their parts.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.metadata.upload;

import org.jspecify.annotations.NullMarked;
