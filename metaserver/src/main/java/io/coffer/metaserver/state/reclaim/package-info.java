/** The rules and queries that work off the reclaim queue. */
@NullMarked
package io.coffer.metaserver.state.reclaim;

import org.jspecify.annotations.NullMarked;
