/** The rules and queries that process the reclaim queue. */
@NullMarked
package io.coffer.metaserver.state.reclaim;

import org.jspecify.annotations.NullMarked;
