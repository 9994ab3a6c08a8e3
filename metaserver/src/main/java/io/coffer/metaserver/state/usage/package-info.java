/**
 * The rows, rules and queries of hourly usage records.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.usage;

import org.jspecify.annotations.NullMarked;
