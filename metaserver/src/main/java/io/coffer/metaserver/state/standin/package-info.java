/** The rules and queries that list temporarily replicated extents (stand-ins) and replace them with coded ones. */
@NullMarked
package io.coffer.metaserver.state.standin;

import org.jspecify.annotations.NullMarked;
