/**
 * The rows, rules and queries of multipart uploads.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.upload;

import org.jspecify.annotations.NullMarked;
