/**
 * The rows of quotas, the rules of their ledgers, and the allowances of bucket groups.
 *
 * <p>May use: protobuf.
 */
@NullMarked
package io.coffer.metaserver.state.quota;

import org.jspecify.annotations.NullMarked;
