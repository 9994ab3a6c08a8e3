/** The rules and queries by which stand-ins are listed and replaced with coded extents. */
@NullMarked
package io.coffer.metaserver.state.standin;

import org.jspecify.annotations.NullMarked;
