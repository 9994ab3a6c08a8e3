/** The rows, rules and queries of objects and their versions. */
@NullMarked
package io.coffer.metaserver.state.object;

import org.jspecify.annotations.NullMarked;
