/**
 * The lifecycle rules of buckets, and the dates at which they expire objects and uploads.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.common.lifecycle;

import org.jspecify.annotations.NullMarked;
