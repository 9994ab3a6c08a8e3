/**
 * The expiry and the queries of the history that recovery windows record.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.recovery;

import org.jspecify.annotations.NullMarked;
